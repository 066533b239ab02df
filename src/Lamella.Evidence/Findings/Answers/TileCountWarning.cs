namespace Lamella.Evidence;

/// <summary>Warns where the totals show that the number of tiles alone predicts the outcome.</summary>
internal static class TileCountWarning
{
    private const double Chance = 0.5;

    /// <summary>The share of studies without such an association that get the warning.</summary>
    private const double FalseAlarms = 0.01;

    /// <summary>Reads the clearest association of any class, whether more or fewer tiles go with it; null without one.</summary>
    public static ReportedFigure? Read(TalliedFigures totals)
    {
        if (totals.Plan.TileCount is not { } check || totals.Within is null)
            return null;

        // No model was fitted to the number of tiles, so the patients are independent.
        var parts = check.Figures.Select(figure => figure.ReadPart(totals.Totals, varianceFactor: 1)).OfType<PartEstimate>();
        var clearest = parts.MaxBy(part => Math.Abs(part.Figure.Value - Chance) / part.Figure.StandardError);
        if (clearest is null)
            return null;
        var shown = ShownInterval.Choose(clearest.Figure, Chance, strictLevel: 1 - (FalseAlarms / check.Figures.Length));
        const string Method = "Share of the pairs within hospitals in which the patient with more tiles has the class, the earlier event "
            + "or the higher number.";
        return new ReportedFigure(FigureKind.TileCount, Method)
        {
            Value = Math.Max(0, clearest.Figure.Value),
            Low = Math.Max(0, shown.Interval.Low),
            High = shown.Interval.High,
            Level = shown.Level,
            Patients = totals.Within.Patients,
            Hospitals = clearest.Hospitals,
        };
    }

    public static string? Of(ReportedFigure? tiles)
    {
        if (tiles is null || (tiles.Low <= Chance && tiles.High >= Chance))
            return null;
        return $"The number of tiles alone predicts the outcome: its concordance within hospitals is "
            + $"{ReportFormat.ValueWithInterval(tiles)}, where {Chance} is chance. The model may see how large the tissue is, and not "
            + "what is in it.";
    }
}
