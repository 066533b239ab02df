namespace Lamella.Evidence;

/// <summary>A column of the table of a study's models, in the report and in the terminal.</summary>
/// <param name="Of">Gets a model's figure, and its interval if it has one.</param>
internal sealed record ModelColumn(string Head, Func<ModelResult, (string Value, string? Range)> Of)
{
    public static List<ModelColumn> List(ImmutableArray<ModelResult> models, StudyProtocol protocol)
    {
        var (inMean, hasWithin) = (models.Max(m => m.Federated?.Sites), protocol.Plan.HasTotals
            && models.Any(m => m.Within is not null));
        ModelColumn?[] columns =
        [
            !hasWithin && models.All(m => m.Overall is null || m.Overall == m.Federated) ? null : new("all patients", m => Show(m.Overall)),
            hasWithin ? new("within hospitals", m => Show(m.Within))
                : new(inMean is null ? "federated" : $"mean of {new HospitalShare(inMean, protocol)}", m => Show(m.Federated)),
            new("minus own models", m => Show(m.OverOwn)),
            models.All(m => m.OverClinical is null) ? null : new("minus clinical", m => Show(m.OverClinical)),
        ];
        return [.. columns.OfType<ModelColumn>()];
    }

    private static (string, string?) Show(ArmSummary? arm) => arm?.Withheld is not null ? ("withheld", null)
        : (ReportFormat.Value(arm?.Mean), arm?.Low is null ? null : ReportFormat.Range(arm.Low, arm.High));

    private static (string, string?) Show(ArmComparison? difference) => (ReportFormat.Difference(difference?.Mean),
        difference?.Low is null ? null : ReportFormat.Range(difference.Low, difference.High, signed: true));
}
