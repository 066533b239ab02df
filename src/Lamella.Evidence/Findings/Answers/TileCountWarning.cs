using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>Warns where the totals show that the number of tiles alone predicts the outcome.</summary>
internal static class TileCountWarning
{
    private const double Chance = ShortcutCheck.Chance;
    private const int MinOfOutcome = 5;

    /// <summary>Reads the clearest association of any class, whether more or fewer tiles go with it; null without one.</summary>
    public static ReportedFigure? Read(GroupEstimates totals, StudySetting setting)
    {
        if (totals.Plan.TileCount is not { } check || totals.Within is null)
            return null;

        // No model was fitted to the number of tiles, so the patients are independent.
        var figures = check.Figures.Where((_, output) => !IsRare(totals, output, check.Figures.Length));
        var parts = figures.Select(figure => figure.ReadPart(totals.Totals, varianceFactor: 1)).OfType<PartEstimate>();
        var clearest = parts.MaxBy(part => Math.Abs(part.Figure.Value - Chance) / part.Figure.StandardError);
        if (clearest is null)
            return null;
        // Only a clear association is worth a warning, since every study on tiles is checked.
        var interval = clearest.Figure.GetMetricInterval();
        var strict = clearest.Figure.GetMetricInterval(z: Normal.InvCDF(0, 1, 1 - (ShortcutCheck.FalseAlarms / check.Figures.Length / 2)));
        var method = $"Share of the pairs{setting.Within} in which the patient with more tiles has the class, the earlier event "
            + "or the higher number.";
        return new ReportedFigure(FigureKind.TileCount, method)
        {
            Value = Math.Max(0, clearest.Figure.Value),
            Low = Math.Max(0, interval.Low),
            High = interval.High,
            Level = ReportFormat.UsualLevel,
            Verdict = strict.Low > Chance || strict.High < Chance ? VerdictKind.Better : VerdictKind.NotShown,
            Patients = totals.Within.Patients,
            Hospitals = clearest.Hospitals,
        };
    }

    public static string? Of(ReportedFigure? tiles)
    {
        if (tiles is not { Verdict: VerdictKind.Better })
            return null;
        var concordance = ReportFormat.ValueWithInterval(tiles);
        return SlideShortcutText.Describe(SlideTrait.TileCount, hospital: null, concordance, isOneHospital: tiles.Hospitals == 1);
    }

    /// <summary>The variance of a figure is far too small if only a few patients have its outcome, and is nearly 0 for one.</summary>
    private static bool IsRare(GroupEstimates totals, int output, int outputs)
    {
        if (totals.Outcomes is not { } outcomes)
            return false;
        return (outputs > 1 ? outcomes[output] : outcomes[1]) < MinOfOutcome;
    }
}
