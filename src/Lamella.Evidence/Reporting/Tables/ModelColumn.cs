namespace Lamella.Evidence;

/// <summary>A column of the table of a study's models, in the report and in the terminal.</summary>
/// <param name="Of">Gets a model's figure, and its interval if it has one.</param>
internal sealed record ModelColumn(string Head, Func<ModelOverview, (string Value, string? Range)> Of)
{
    /// <summary>Gets the level of a model's interval; null for the usual one.</summary>
    public required Func<ModelOverview, double?> GetLevel { get; init; }

    public static List<ModelColumn> List(ImmutableArray<ModelOverview> models, StudyProtocol protocol)
    {
        var scopes = GroupWords.ListScopes(protocol).Where(scope => models.Any(model => model.Find(scope.Scope) is not null));
        var columns = scopes.Select(scope => OfFigure(scope.Name, model => model.Find(scope.Scope))).ToList();

        if (protocol.Setting.IsJoint)
            columns.Add(OfDifference("minus own models", model => model.OverOwn));
        if (models.Any(model => model.OverClinical is not null))
            columns.Add(OfDifference("minus clinical", model => model.OverClinical));
        return columns;
    }

    public static (string Value, string? Range) Show(ArmFigure? arm)
    {
        if (arm?.Withheld is not null)
            return ("withheld", null);
        return (ReportFormat.Value(arm?.Value), arm?.Low is null ? null : ReportFormat.Range(arm.Low, arm.High));
    }

    public static (string Value, string? Range) Show(ArmDifference? difference)
    {
        var range = difference?.Low is null ? null : ReportFormat.Range(difference.Low, difference.High, signed: true);
        return (ReportFormat.Difference(difference?.Value), range);
    }

    private static ModelColumn OfFigure(string head, Func<ModelOverview, ArmFigure?> find) =>
        new(head, model => Show(find(model))) { GetLevel = model => find(model)?.Level };

    private static ModelColumn OfDifference(string head, Func<ModelOverview, ArmDifference?> find) =>
        new(head, model => Show(find(model))) { GetLevel = model => find(model)?.Level };
}
