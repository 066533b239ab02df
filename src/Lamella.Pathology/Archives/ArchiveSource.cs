using System.Collections.Concurrent;

namespace Lamella.Pathology;

/// <summary>Knows the slides of an extraction from an archive, and where those are that have been fetched. Thread-safe.</summary>
/// <param name="name">The archive's name in the policy.</param>
/// <param name="table">The table with the identifiers; null if only known slides are read again.</param>
internal sealed class ArchiveSource(string name, FetchFolder folder, SlidePatients? table)
{
    private readonly ConcurrentDictionary<string, string> fetched = [];
    private readonly ConcurrentDictionary<string, FetchAnswer> searches = [];
    private readonly HashSet<string> ids = [.. table?.Identifiers ?? []];

    public FetchFolder Folder => folder;

    /// <summary>Lists the identifiers of the table.</summary>
    public IReadOnlyList<ArchivedSlide> Ids { get; } = [.. (table?.Identifiers ?? []).Select(id => new ArchivedSlide(name, id))];

    /// <summary>Gets the name in the catalogue.</summary>
    /// <param name="file">The result of <see cref="ArchivedSlide.ToRelativePath"/>, as in the other methods.</param>
    public string GetFullName(string file) => $"{ArchivedSlide.Prefix}{name}/{file}";

    /// <summary>Gets whether a name of the catalogue belongs to an identifier of the table.</summary>
    public bool Lists(string fullName) =>
        ArchivedSlide.Parse(fullName) is { } slide && slide.Archive == name && ids.Contains(slide.Id);

    /// <summary>Waits for the answer to a request.</summary>
    /// <exception cref="LamellaException">The whole archive is unusable.</exception>
    public FetchAnswer WaitFor(string request, CancellationToken cancellation) => folder.WaitFor(request, cancellation) switch
    {
        { Failure: { Kind: FetchFailureKind.Archive } failure } => throw failure.ToException(),
        var answer => answer,
    };

    public void AddSearch(ArchivedSlide id, FetchAnswer answer) => searches[id.Id] = answer;

    /// <summary>Gets what this run's search for a slide's identifier has found; null until it is answered.</summary>
    public FetchAnswer? FindSearch(ArchivedSlide slide) => searches.GetValueOrDefault(slide.Id);

    /// <summary>Gets whether the archive's complete list for an identifier lacks a slide of the catalogue.</summary>
    public bool HasDropped(string fullName)
    {
        if (ArchivedSlide.Parse(fullName) is not { File.Length: > 0 } slide || slide.Archive != name)
            return false;

        // A command lists nothing, and answers with an empty name for all slides.
        return FindSearch(slide) is { Failure: null or { Kind: FetchFailureKind.Missing } } search
            && !search.Files.Contains("") && !search.Files.Contains(slide.File);
    }

    /// <summary>Gets the patient under whom the archive lists a slide now; null if it does not say.</summary>
    public string? FindPatientId(string file) => FindSearch(ArchivedSlide.Parse(GetFullName(file))!)?.PatientId;

    public SlideMatch? FindInTable(string file)
    {
        var numbers = new List<string>();
        if (Locate(file) is { } path)
            numbers.AddRange(SlideOpener.IdsOf(path));
        if (FindPatientId(file) is { } patient)
            numbers.Add(patient);
        return table?.MatchIdentifier(ArchivedSlide.Parse(GetFullName(file))!.Id, numbers).Link;
    }

    /// <summary>Gets where a slide was fetched to; null if it was not.</summary>
    public string? Locate(string file) => fetched.GetValueOrDefault(file);

    public void Add(string file, string path) => fetched[file] = path;

    /// <summary>Lists the slides in a fetched folder, relative to it.</summary>
    public static IReadOnlyList<string> ListSlides(string folder)
    {
        try
        {
            return SlideSearch.List(folder).Slides;
        }
        catch (LamellaException)
        {
            return [];
        }
    }
}
