namespace Lamella.Evidence;

/// <summary>A column of the table of a study's models, in the report and in the terminal.</summary>
/// <param name="Of">Gets a model's figure, and its interval if it has one.</param>
internal sealed record ModelColumn(string Head, Func<ModelResult, (string Value, string? Range)> Of)
{
    /// <summary>Gets the level of a model's interval; null for the usual one.</summary>
    public required Func<ModelResult, double?> GetLevel { get; init; }

    public static List<ModelColumn> List(ImmutableArray<ModelResult> models, StudyProtocol protocol)
    {
        var columns = new List<ModelColumn>();
        if (models.Any(model => model.Within is not null || model.Overall?.Sites is not null))
        {
            var scopes = GroupWords.ListScopes(protocol).Where(scope => models.Any(model => model.FindSummary(scope.Scope) is not null));
            columns.AddRange(scopes.Select(scope => OfFigure(scope.Name, model => model.FindSummary(scope.Scope))));
        }
        else
        {
            if (models.Any(model => model.Overall is not null && model.Overall != model.Federated))
                columns.Add(OfFigure("all patients", model => model.Overall));
            columns.Add(OfFigure(NameMainFigure(models, protocol), model => model.Federated));
        }

        if (!protocol.Setting.IsSingle)
            columns.Add(OfDifference("minus own models", model => model.OverOwn));
        if (models.Any(model => model.OverClinical is not null))
            columns.Add(OfDifference("minus clinical", model => model.OverClinical));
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

    private static ModelColumn OfFigure(string head, Func<ModelResult, ArmSummary?> find) =>
        new(head, model => Show(find(model))) { GetLevel = model => find(model)?.Level };

    private static ModelColumn OfDifference(string head, Func<ModelResult, ArmComparison?> find) =>
        new(head, model => Show(find(model))) { GetLevel = model => find(model)?.Level };

    private static string NameMainFigure(ImmutableArray<ModelResult> models, StudyProtocol protocol)
    {
        var inMean = models.Max(model => model.Federated?.Sites);
        return inMean is null ? "federated" : $"mean of {new HospitalShare(inMean, protocol)}";
    }
}
