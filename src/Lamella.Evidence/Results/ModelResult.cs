using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The main figures of one model in a study with several.</summary>
/// <param name="Name">The model's name in the protocol.</param>
/// <param name="Description">Its kind and inputs, in words.</param>
/// <param name="IsPrimary">Whether it answers the study.</param>
/// <param name="ValidationLoss">Loss of the federated model on validation patients, as a mean over seeds; null without any.</param>
/// <param name="Federated">The first metric of the federated model; null before it was tested.</param>
/// <param name="OverOwn">The federated model minus the hospitals' own models of this kind; null if unknown.</param>
/// <param name="OverClinical">The federated model minus the one on clinical variables alone; null if unknown.</param>
internal sealed record ModelResult(string Name, string Description, bool IsPrimary, double? ValidationLoss, ArmSummary? Federated,
    ArmComparison? OverOwn, ArmComparison? OverClinical)
{
    /// <summary>Gets the first metric over all test patients; null (and not written) where predictions stay at the hospitals.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ArmSummary? Overall { get; init; }

    /// <summary>Gets the first metric within hospitals; null (and not written) in a study without totals.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ArmSummary? Within { get; init; }

    /// <summary>Gets the first metric at the external hospitals and on the test set; null (and not written) without either.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ArmSummary>? HeldOut { get; init; }
}
