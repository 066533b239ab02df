using System.Text.RegularExpressions;

namespace Lamella.Fetcher;

/// <summary>A study, series or instance in the reply to a search. It keeps only the few short values that are needed.</summary>
internal sealed partial class DicomMatch(JsonElement match)
{
    public const string Instance = "00080018", Accession = "00080050", Modality = "00080060", Patient = "00100020", Study = "0020000D",
        Series = "0020000E", StudyId = "00200010", SeriesCount = "00201206", InstanceCount = "00201209", Container = "00400512";

    /// <summary>Four times what DICOM allows for any of these values.</summary>
    private const int MaxLength = 256;

    private static readonly string[] Tags =
        [Instance, Accession, Modality, Patient, Study, Series, StudyId, SeriesCount, InstanceCount, Container];

    private readonly Dictionary<string, string> values = Tags.ToDictionary(tag => tag, tag => Read(match, tag));

    /// <summary>Gets a value; empty if it is missing.</summary>
    public string this[string tag] => values[tag];

    /// <summary>Gets a number; 0 if it is missing.</summary>
    public int GetCount(string tag) => int.TryParse(this[tag], out var count) ? count : 0;

    /// <summary>Gets whether a text is a UID, and so is safe in an address and as a file's name.</summary>
    public static bool IsUid(string text) => Uid().IsMatch(text);

    private static string Read(JsonElement match, string tag)
    {
        if (!match.TryGetProperty(tag, out var element) || !element.TryGetProperty("Value", out var list))
            return "";
        if (list.ValueKind != JsonValueKind.Array || list.GetArrayLength() == 0)
            return "";
        var value = list[0].ToString().Trim(' ', '\0');
        return value[..Math.Min(value.Length, MaxLength)];
    }

    [GeneratedRegex(@"\A[0-9]{1,64}(\.[0-9]{1,64}){1,32}\z")]
    private static partial Regex Uid();
}
