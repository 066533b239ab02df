namespace Lamella.Evidence;

/// <summary>Shows the figures of all models from the totals, and what only a simulation can add.</summary>
internal static class TalliedArms
{
    private static readonly (FigureKind Kind, string Name)[] Rows =
    [
        (FigureKind.Overall, "All patients"),
        (FigureKind.WithinHospitals, "Within hospitals"),
        (FigureKind.External, "External hospitals"),
        (FigureKind.MinusOwnModels, "Minus own models"),
        (FigureKind.MinusClinicalModel, "Minus clinical data alone"),
    ];

    public static XElement Build(ReportView view)
    {
        var baselines = BaselineText.DescribeEnsembleAndPooled(view, "Averaging the predictions of the hospitals\u2019 own models");
        return Section(
            "arms",
            "Results of each way of training",
            BuildFigures(view),
            ModelsSection.BuildTable(view),
            baselines.Select(sentence => El("p", sentence)));
    }

    private static XElement BuildFigures(ReportView view)
    {
        var rows = new List<object?[]>();
        foreach (var (kind, name) in Rows)
        {
            if (view.Findings.Figures.Find(kind) is { } figure)
                rows.Add(BuildRow(name, figure));
        }

        if (rows.Count == 0)
            return El("p", Class("withheld"), view.Findings.Figures.FindAbsence(FigureKind.Overall));

        var caption = $"{view.MetricName} of the federated model, and its differences from other models within hospitals.";
        return Table(caption, ["Figure", view.MetricName, "Interval", "Hospitals", "Patients"], rows);
    }

    private static object?[] BuildRow(string name, ReportedFigure figure)
    {
        var isDifference = figure.Kind is FigureKind.MinusOwnModels or FigureKind.MinusClinicalModel;
        var value = isDifference ? ReportFormat.Difference(figure.Value) : ReportFormat.Value(figure.Value);
        var interval = ReportFormat.Range(figure.Low, figure.High, signed: isDifference);
        return [name, El("b", value), interval, figure.Hospitals, $"{figure.Patients:#,0}"];
    }
}
