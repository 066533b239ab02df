using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>A row of a table, which is used for a patient or left out for a reason.</summary>
/// <param name="Table">The table's file, with its sheet.</param>
/// <param name="Patient">Its patient; empty if it names none.</param>
/// <param name="Reason">Why it is left out; empty if it is used.</param>
internal sealed record FoundRow(string Table, int Line, string Patient, string Reason)
{
    /// <summary>Gets the hospital whose map selects it; empty for none.</summary>
    public string Hospital { get; init; } = "";

    /// <summary>Gets the class or number of a used patient's outcome; empty outside a study.</summary>
    public string Outcome { get; init; } = "";

    /// <summary>Gets a used patient's survival time; empty for other outcomes.</summary>
    public string Time { get; init; } = "";

    [JsonIgnore]
    public bool IsUsed => Reason.Length == 0;
}
