namespace Lamella.Evidence;

/// <summary>Shows the figures of all models from the totals, and what only a simulation can add.</summary>
internal static class TalliedArms
{
    private static readonly (FigureKind Kind, string Name)[] Rows =
    [
        (FigureKind.WithinHospitals, "Within hospitals"),
        (FigureKind.SlidesAlone, "Slides alone"),
        (FigureKind.MinusOwnModels, "Minus own models"),
        (FigureKind.MinusClinicalModel, "Minus clinical data alone"),
    ];

    public static XElement Build(ReportView view) => Section(
        "arms",
        GetHeading(view),
        BuildFigures(view),
        ModelsSection.BuildTable(view),
        view.IsLocal ? null : BaselineText.Describe(view).Select(sentence => El("p", sentence)));

    public static string GetHeading(ReportView view) =>
        view.IsLocal || view.Setting.IsTest ? "Results of the model" : "Results of each way of training";

    /// <summary>Shows the figures of a held-out group.</summary>
    public static XElement BuildFigures(ReportView view, GroupFindings group)
    {
        var words = GroupWords.Of(group);
        return BuildTable(view, [(words.Kind, words.Name)], group.Figures);
    }

    private static XElement BuildFigures(ReportView view)
    {
        var heldOut = GroupWords.ListHeldOut(view.Protocol).Select(words => (words.Kind, words.Name));
        return BuildTable(view, [.. heldOut, (FigureKind.Overall, GroupWords.NameMain(view.Protocol))], view.Findings.Figures);
    }

    /// <param name="details">The figures within hospitals of the last group.</param>
    private static XElement BuildTable(ReportView view, (FigureKind Kind, string Name)[] groups, ImmutableArray<ReportedFigure> details)
    {
        var rows = new List<object?[]>();
        foreach (var (kind, name) in groups)
        {
            if (view.Findings.Figures.Find(kind) is { } figure)
                rows.Add(BuildRow(ReportFormat.Capital(name), figure));
        }

        foreach (var (kind, name) in Rows)
        {
            if (details.Find(kind) is { } figure)
                rows.Add(BuildRow(name, figure));
        }

        if (rows.Count == 0)
            return El("p", Class("withheld"), view.Findings.Figures.FindAbsence(groups[^1].Kind));

        var caption = $"{view.MetricName} of the model.";
        caption += view.Setting.IfSeveral(" Differences from other models are taken within hospitals.");
        if (groups.Count(group => view.Findings.Figures.Find(group.Kind) is not null) > 1)
            caption += $" The rows below {ReportFormat.Quote(ReportFormat.Capital(groups[^1].Name))} are about its patients.";
        string[] heads = ["Figure", view.MetricName, "95 % interval", "Hospitals", "Patients"];
        var shown = view.IsLocal ? ..^2 : ..;
        return Table(caption, heads[shown], rows.Select(row => row[shown]));
    }

    private static object?[] BuildRow(string name, ReportedFigure figure)
    {
        var isDifference = figure.Kind is FigureKind.MinusOwnModels or FigureKind.MinusClinicalModel;
        var value = isDifference ? ReportFormat.Difference(figure.Value) : ReportFormat.Value(figure.Value);
        var interval = ReportFormat.RangeInTable(figure.Low, figure.High, figure.Level, signed: isDifference);
        return [name, El("b", value), interval, figure.Hospitals, figure.Patients == 0 ? "withheld" : $"{figure.Patients:#,0}"];
    }
}
