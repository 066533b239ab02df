namespace Lamella.Evidence;

/// <summary>A column of the table of a study's models, in the report and in the terminal.</summary>
/// <param name="Of">Gets a model's figure, and its interval if it has one.</param>
internal sealed record ModelColumn(string Head, Func<ModelOverview, (string Value, string? Range)> Of)
{
    public static List<ModelColumn> List(ImmutableArray<ModelOverview> models, StudyProtocol protocol)
    {
        var scopes = GroupWords.ListScopes(protocol).Where(scope => models.Any(model => model.Find(scope.Scope) is not null));
        var columns = scopes.Select(scope => new ModelColumn(scope.Name, model => Show(model.Find(scope.Scope)))).ToList();
        if (protocol.Setting.IsJoint)
            columns.Add(new("minus own models", model => Show(model.OverOwn)));
        if (models.Any(model => model.OverClinical is not null))
            columns.Add(new("minus clinical", model => Show(model.OverClinical)));
        return columns;
    }

    public static (string Value, string? Range) Show(ArmFigure? arm)
    {
        if (arm?.Withheld is not null)
            return ("withheld", null);
        return (ReportFormat.Value(arm?.Value), arm?.Low is null ? null : ReportFormat.RangeInTable(arm.Low, arm.High, arm.Level));
    }

    public static (string Value, string? Range) Show(ArmDifference? difference)
    {
        var range = difference?.Low is null ? null : ReportFormat.RangeInTable(difference.Low, difference.High, difference.Level, signed: true);
        return (ReportFormat.Difference(difference?.Value), range);
    }
}
