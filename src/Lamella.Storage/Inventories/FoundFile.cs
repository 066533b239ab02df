using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>A file under a folder of slides or features, which is used for a patient or left out for a reason.</summary>
/// <param name="Path">Its path, relative to the folder and with forward slashes.</param>
internal sealed record FoundFile(string Path)
{
    /// <summary>Gets its patient; empty if unknown.</summary>
    public string Patient { get; init; } = "";

    /// <summary>Gets why it is left out; empty if it is used.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Gets the cell of the table's column of slides that names it; empty for none.</summary>
    public string Cell { get; init; } = "";

    /// <summary>Gets the name under which a study knows its bag; null until it has one.</summary>
    public string? Slide { get; init; }

    /// <summary>Gets the path of the slide to which it belongs, as a level of a DICOM series does; null for any other file.</summary>
    public string? PartOf { get; init; }

    /// <summary>Gets the patients who could own it, if these are several.</summary>
    public ImmutableArray<string> Rivals { get; init; } = [];

    /// <summary>Gets what the table calls it, or else its file's name.</summary>
    [JsonIgnore]
    public string Name => Cell.Length > 0 ? Cell : System.IO.Path.GetFileName(Path);

    [JsonIgnore]
    public bool IsUsed => Reason.Length == 0;

    [JsonIgnore]
    public bool IsUsedSlide => IsUsed && PartOf is null;

    /// <summary>Gives the parts of each slide its patient and its reason.</summary>
    public static ImmutableArray<FoundFile> CompleteParts(IReadOnlyList<FoundFile> files)
    {
        var byPath = files.DistinctBy(file => file.Path).ToDictionary(file => file.Path);
        return [.. files.Select(Complete)];

        FoundFile Complete(FoundFile file)
        {
            if (file.PartOf is null || !byPath.TryGetValue(file.PartOf, out var slide))
                return file;
            return file with { Patient = slide.Patient, Reason = slide.Reason };
        }
    }
}
