using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>The odds or hazard ratio of a term.</summary>
/// <param name="Unit">The step that it is about, such as "per 10 years".</param>
/// <param name="Log">Its logarithm; null if it is withheld.</param>
/// <param name="Size">The patients of its regression; null if they are too few to be counted.</param>
internal sealed record Effect(string Name, string Unit, Estimate? Log, GroupSize? Size)
{
    /// <summary>Gets the two-sided p of Wald's test.</summary>
    public double? P => Log is null ? null : 2 * Normal.CDF(0, 1, -Math.Abs(Log.Value / Log.Error));

    /// <summary>Gets the ratio with the interval that reaches z standard errors to each side.</summary>
    public OddsRatio? GetRatio(double z = Interval.Z95) => Log?.GetInterval(z) is not var (low, high) ? null
        : new OddsRatio(Math.Exp(Log.Value), new Interval(Math.Exp(low), Math.Exp(high)));
}

/// <summary>Patients and their events, counted with noise.</summary>
internal sealed record GroupSize(int Patients, int Events);

/// <summary>The results of a subgroup.</summary>
/// <param name="Figure">The task's first metric within hospitals; null if it is withheld.</param>
internal sealed record SubgroupEffect(Variable Variable, string Label, Effect Score, Estimate? Figure)
{
    /// <summary>Gets the figure with its 95 % interval.</summary>
    public MeanInterval? GetFigure()
    {
        if (Figure is null || Score.Size is not var (patients, events))
            return null;
        var share = Figure with { Value = Math.Max(0, Figure.Value), Sizes = [(Math.Max(2, events), Math.Max(2, patients - events))] };
        return new MeanInterval(share.Value, share.GetInterval().Low, share.GetInterval().High);
    }
}

/// <summary>The survival of a group by predicted risk.</summary>
internal sealed record RiskCurve(string Name, GroupSize Size, List<SurvivalPoint> Points);
