namespace Lamella.Federation;

/// <summary>Finds a study by its short name, its hash, or the first digits of the hash.</summary>
internal static class StudyNames
{
    /// <summary>Minimum number of digits of a hash.</summary>
    private const int MinPrefixLength = 6;

    /// <summary>Finds a study; of several with the same short name the one that was not cancelled.</summary>
    /// <param name="studies">The studies to choose from.</param>
    /// <param name="name">What the person typed.</param>
    /// <param name="isCancelled">
    /// Gets whether it was cancelled; null: several studies with the same name are an error, as required before deleting or signing.
    /// </param>
    /// <param name="none">The message if there is none.</param>
    /// <param name="remedy">Where to find the list of studies.</param>
    /// <exception cref="LamellaException">No study matches, or several do (<see cref="ErrorCodes.RequestRefused"/>).</exception>
    public static T Find<T>(IEnumerable<T> studies, string name, Func<T, string> shortName, Func<T, string> hash,
        Func<T, bool>? isCancelled, string none, string remedy)
    {
        var found = Match(studies, name, shortName, hash);
        return found.Count > 1 && isCancelled is not null && found.FindAll(s => !isCancelled(s)) is [var only] ? only
            : RequireOne(found, name, s => Readable.Hash(hash(s)), none, remedy);
    }

    /// <summary>Finds a study. Cancelled and failed studies leave their name to the one that was proposed in their place.</summary>
    /// <param name="isStrict">Whether they keep it, as required before deleting.</param>
    /// <exception cref="LamellaException">No study matches, or several do (<see cref="ErrorCodes.RequestRefused"/>).</exception>
    internal static string Find(IEnumerable<NamedStudy> studies, string name, string none, string remedy, bool isStrict = false) =>
        RequireOne(Match(studies, name, isStrict), name, s => $"{Readable.Hash(s.Hash)} ({Describe(s.Status)})", none, remedy).Hash;

    /// <summary>Gets the word that finds a study in a command: its name, or the first digits of its hash.</summary>
    internal static string GetArgument(IEnumerable<NamedStudy> studies, string name, string hash) =>
        Match(studies, name, isStrict: false) is [var only] && only.Hash == hash ? name : Readable.Hash(hash);

    private static string Describe(StudyStatus status) =>
        (status == StudyStatus.CompletedDegraded ? StudyStatus.Completed : status).ToString().ToLowerInvariant();

    private static List<NamedStudy> Match(IEnumerable<NamedStudy> studies, string name, bool isStrict) =>
        [.. Match(studies, name, s => s.Name, s => s.Hash)
            .GroupBy(s => isStrict ? default : (s.Status == StudyStatus.Cancelled, s.Status == StudyStatus.Failed))
            .OrderBy(equal => equal.Key).Take(1).SelectMany(equal => equal)];

    private static List<T> Match<T>(IEnumerable<T> studies, string name, Func<T, string> shortName, Func<T, string> hash) =>
        [.. studies.Where(s => shortName(s) == name || hash(s) == name
            || (name.Length >= MinPrefixLength && hash(s).StartsWith(name, StringComparison.Ordinal)))];

    private static T RequireOne<T>(List<T> found, string name, Func<T, string> describe, string none, string remedy) => found switch
    {
        [var only] => only,
        [] => throw new LamellaException(ErrorCodes.RequestRefused, none, remedy),
        _ => throw new LamellaException(ErrorCodes.RequestRefused,
            $"Several studies are called '{name}': {string.Join(", ", found.Select(describe))}.",
            "Use the first digits of its hash instead."),
    };
}

/// <summary>What is needed to find a study by its name.</summary>
internal readonly record struct NamedStudy(string Name, string Hash, StudyStatus Status);
