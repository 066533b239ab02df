namespace Lamella.Evidence;

/// <summary>The main figures of one model in a study with several.</summary>
/// <param name="Description">Its kind and inputs, in words.</param>
/// <param name="ValidationLoss">Its loss on validation patients; null without any.</param>
internal sealed record ModelOverview(string Name, string Description, bool IsPrimary, double? ValidationLoss)
{
    /// <summary>Gets its figure on the scope on which the study compares arms; null before it was tested.</summary>
    public ArmFigure? Main { get; init; }

    /// <summary>Gets its figures over all patients, within hospitals and of held-out groups, as far as it has them.</summary>
    public ImmutableArray<ArmFigure> Figures { get; init; } = [];

    public ArmDifference? OverOwn { get; init; }

    public ArmDifference? OverClinical { get; init; }

    public ArmFigure? Find(PatientScope scope) => Figures.FirstOrDefault(figure => figure.Scope == scope);
}
