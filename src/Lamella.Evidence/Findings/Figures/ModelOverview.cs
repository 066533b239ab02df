namespace Lamella.Evidence;

/// <summary>The main figures of one model in a study with several. One that it does not have is null.</summary>
/// <param name="Description">Its kind and inputs, in words.</param>
/// <param name="ValidationLoss">Its loss on validation patients; null without any.</param>
internal sealed record ModelOverview(string Name, string Description, bool IsPrimary, double? ValidationLoss)
{
    /// <summary>Gets its figure on the scope on which the study compares arms.</summary>
    public ArmFigure? Federated { get; init; }

    public ArmDifference? OverOwn { get; init; }

    public ArmDifference? OverClinical { get; init; }

    public ArmFigure? Overall { get; init; }

    public ArmFigure? Within { get; init; }

    /// <summary>Gets its figures at the external hospitals and on the test set.</summary>
    public ImmutableArray<ArmFigure> HeldOut { get; init; } = [];

    public ArmFigure? Find(PatientScope scope) => HeldOut.Append(Overall).Append(Within).FirstOrDefault(figure => figure?.Scope == scope);
}
