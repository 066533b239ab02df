using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>
/// The odds or hazard ratio for one standard deviation of the slide score, beside clinical variables and within hospitals.
/// </summary>
/// <param name="AdjustedFor">The clinical variables.</param>
/// <param name="Level">The level of the interval, such as 0.95.</param>
/// <param name="Patients">The test patients who have all these variables, with noise.</param>
/// <param name="Verdict"><see cref="VerdictKind.Better"/> if the interval lies above 1, else <see cref="VerdictKind.NotShown"/>.</param>
internal sealed record SlideEffect(ImmutableArray<string> AdjustedFor, double Ratio, double Low, double High, double Level, int Patients,
    VerdictKind Verdict)
{
    /// <summary>Gets which of several classes the odds are about; null (and not written) in other tasks.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Class { get; init; }
}
