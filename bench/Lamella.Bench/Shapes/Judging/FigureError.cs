namespace Lamella.Bench;

/// <summary>A figure from totals, less the same figure from the predictions.</summary>
/// <param name="AllowedBias">How far the mean of such errors may truly lie from 0.</param>
internal sealed record FigureError(StudyShape Shape, string Figure, double Error, double AllowedBias = AllowedError.Binning)
{
    /// <summary>Reads one error for each figure of a study's primary model, so that the errors of a figure are independent.</summary>
    public static IEnumerable<FigureError> Read(StudyTrail trail)
    {
        if (trail.ReadResults() is not { } results)
            yield break;
        foreach (var figure in results.Report.Figures.Where(results.IsFromTotals))
        {
            var isWithin = figure.Scope == StatedFigure.Within;
            var rows = results.SelectPatients(figure);
            if (results.Measure(rows, isWithin) is not { } exact)
                continue;
            yield return new(trail.Shape, $"{(isWithin ? "within hospitals" : "accuracy")} ({figure.Group})", figure.Value - exact);
            if (!isWithin && figure.Patients is { } patients)
                yield return new(trail.Shape, $"patients ({figure.Group})", patients - rows.Count, AllowedBias: 1);
        }

        foreach (var difference in DifferenceRule.Recompute(trail).DistinctBy(difference => difference.Name))
        {
            if (difference.Exact is { } exact)
                yield return new(trail.Shape, difference.Name, difference.Stated - exact);
        }
    }
}
