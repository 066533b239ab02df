using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>
/// The share of training patients whom an attacker who holds patients' data recognised in a trial, at <see
/// cref="PrivacyAccountant.FalseAlarms"/>. Of several models, the highest. Other attacks may find more.
/// </summary>
/// <param name="Patients">The training patients on whom it was measured.</param>
/// <param name="FromSums">Percentage recognised from the sums of the rounds; null with fewer than <see cref="MinPatients"/>.</param>
/// <param name="FromModel">Percentage recognised from the final weights alone; null in the same case, and if they were not tried.</param>
internal sealed record MembershipRisk(int Patients, int? FromSums, int? FromModel)
{
    /// <summary>With fewer patients, the rate of false alarms would rest on fewer than five of them.</summary>
    public const int MinPatients = 50;

    /// <summary>Solving for the weights takes the cube of the patients, so a larger regression is tried on about this many.</summary>
    internal const int MaxSolvedPatients = 1000;

    /// <summary>Gets how often the attacker read a patient's outcome from a regression's sums; null if it was not measured.</summary>
    public OutcomeRisk? Outcomes { get; init; }

    /// <summary>Gets the same for the model that reveals most beyond prediction, whether regression or network.</summary>
    public OutcomeRisk? WorstOutcomes { get => field ?? Outcomes; init; }

    /// <summary>Gets how often the attacker read an outcome from the final weights alone; null if it was not measured.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal OutcomeRisk? ModelOutcomes { get; init; }

    /// <summary>Gets the regressions' widest difference, in which others may score below guessing. Policies limit it too.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal OutcomeRisk? RawOutcomes { get; init; }

    /// <summary>Gets whether a network could not be attacked, so that the figures leave it out.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool HasUntriedModel { get; init; }
}

/// <summary>
/// How often an attacker who holds a patient's predictors names her outcome from the sums, in percent and as a mean over the outcomes.
/// For a number the outcome is its side of the mean, and for survival the event.
/// </summary>
/// <param name="OfMembers">For training patients.</param>
/// <param name="OfOthers">For patients who did not take part, whose outcome the sums can only predict.</param>
internal sealed record OutcomeRisk(int OfMembers, int OfOthers)
{
    /// <summary>Gets what is read beyond ordinary prediction: members minus others, in percentage points, and at least 0.</summary>
    public int GetRevealed() => Math.Max(0, OfMembers - OfOthers);
}
