namespace Lamella.Evidence;

/// <summary>Shows the figures of all models from the totals, and what only a simulation can add.</summary>
internal static class TalliedArms
{
    public static XElement Build(ReportView view) => Section(
        "arms",
        "Results of each way of training",
        Table($"{view.MetricName} of the federated model, and its differences from other models within hospitals.",
            ["Figure", view.MetricName, "Interval", "Hospitals", "Patients"], Rows(view)),
        ModelsSection.BuildTable(view),
        view.Comparison(ArmNames.Ensemble) is { Mean: not null } ensemble
            ? El("p", $"Averaging the predictions of the hospitals\u2019 own models {StudyVerdict.Versus(view, ensemble)}") : null,
        view.Comparison(ArmNames.Pooled) is { Mean: not null } pooled
            ? El("p", $"Pooling all data in one place, which only a simulation can do, {StudyVerdict.Versus(view, pooled)}") : null);

    private static IEnumerable<object?[]> Rows(ReportView view)
    {
        foreach (var (scope, name) in ModelsPlot.Scopes)
        {
            if (view.Summary(ArmNames.Federated, view.Main, scope) is { } figure)
                yield return [name, El("b", ReportFormat.Value(figure.Mean)), ReportFormat.Range(figure.Low, figure.High), figure.Sites,
                    $"{figure.N:#,0}"];
        }

        var clinical = view.Model.Comparisons.Models?.Single(m => m.Name == view.Main).OverClinical;
        foreach (var (name, difference) in new[] { ("Minus own models", view.OwnModels.SingleOrDefault()),
            ("Minus clinical data alone", clinical) })
        {
            if (difference is not null)
                yield return [name, El("b", ReportFormat.Difference(difference.Mean)),
                    ReportFormat.Range(difference.Low, difference.High, signed: true), difference.Sites, $"{difference.N:#,0}"];
        }
    }
}
