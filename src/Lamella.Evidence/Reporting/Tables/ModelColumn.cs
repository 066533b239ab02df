namespace Lamella.Evidence;

/// <summary>A column of the table of a study's models, in the report and in the terminal.</summary>
/// <param name="Of">Gets a model's figure, and its interval if it has one.</param>
internal sealed record ModelColumn(string Head, Func<ModelResult, (string Value, string? Range)> Of)
{
    public static List<ModelColumn> List(ImmutableArray<ModelResult> models, StudyProtocol protocol)
    {
        var columns = new List<ModelColumn>();
        var hasWithin = models.Any(model => model.Within is not null);
        if (hasWithin || models.Any(model => model.Overall is not null && model.Overall != model.Federated))
            columns.Add(new("all patients", model => Show(model.Overall)));
        if (hasWithin)
            columns.Add(new("within hospitals", model => Show(model.Within)));
        else
            columns.Add(new(NameMainFigure(models, protocol), model => Show(model.Federated)));

        columns.Add(new("minus own models", model => Show(model.OverOwn)));
        if (models.Any(model => model.OverClinical is not null))
            columns.Add(new("minus clinical", model => Show(model.OverClinical)));
        return columns;
    }

    public static (string Value, string? Range) Show(ArmSummary? arm)
    {
        if (arm?.Withheld is not null)
            return ("withheld", null);
        return (ReportFormat.Value(arm?.Mean), arm?.Low is null ? null : ReportFormat.Range(arm.Low, arm.High));
    }

    public static (string Value, string? Range) Show(ArmComparison? difference)
    {
        var range = difference?.Low is null ? null : ReportFormat.Range(difference.Low, difference.High, signed: true);
        return (ReportFormat.Difference(difference?.Mean), range);
    }

    private static string NameMainFigure(ImmutableArray<ModelResult> models, StudyProtocol protocol)
    {
        if (models.Any(model => model.Federated is { Scope: ScopeNames.Pooled, Sites: not null }))
            return "all patients";

        var inMean = models.Max(model => model.Federated?.Sites);
        return inMean is null ? "federated" : $"mean of {new HospitalShare(inMean, protocol)}";
    }
}
