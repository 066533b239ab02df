namespace Lamella.Bench;

/// <summary>What is true of a made-up patient.</summary>
/// <param name="Mark">The patient's cell in the split column; empty without such a column, or if it does not apply.</param>
/// <param name="IsEligible">Whether the patient has an outcome and meets the inclusion criteria.</param>
/// <param name="IsComplete">Whether the patient has a value for each predictor.</param>
internal sealed record KnownPatient(string Id, string Hospital, string Mark, bool IsEligible, bool IsComplete)
{
    /// <summary>Gets the slides that the study should use; one empty name in a study without slides.</summary>
    public IReadOnlyList<string> Slides { get; init; } = [""];

    /// <summary>Gets the patient's row of the table, by column.</summary>
    public IReadOnlyDictionary<string, string> Cells { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets how her outcome was drawn.</summary>
    public TrueOutcome? Truth { get; init; }

    /// <summary>Gets whether the table has the patient again under another id, which a study must exclude.</summary>
    public bool HasCopy { get; init; }
}
