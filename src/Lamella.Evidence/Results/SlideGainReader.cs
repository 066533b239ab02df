using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>Reads what the slide score tells beyond all clinical data, with Wald's interval.</summary>
/// <param name="level">The level of the study's intervals. With several classes, it holds for all of theirs together.</param>
internal sealed class SlideGainReader(GroupEstimates figures, double level)
{
    private readonly StudyProtocol model = figures.Model;
    private readonly SlideGain gain = figures.Plan.SlideGain!;

    /// <summary>Gets the level with Bonferroni's correction, since the clearest of several classes answers.</summary>
    private double LevelOfClass => 1 - ((1 - level) / gain.Fits.Length);

    /// <summary>Reads the odds or hazard ratio; null for a numeric outcome, or if it would be mostly noise.</summary>
    public SlideEffect? ReadRatio()
    {
        if (model.Task is RegressionTask || FindClearest() is not { } clearest)
            return null;
        var interval = GetInterval(clearest.Coefficient);
        return new SlideEffect(gain.Mirror.Variables, Math.Exp(clearest.Coefficient.Value), Math.Exp(interval.Low), Math.Exp(interval.High),
            level, figures.Patients, Decide(interval))
        {
            Class = (model.Task as MulticlassTask)?.Classes[clearest.Output],
        };
    }

    /// <summary>Reads the coefficient behind the ratio of a task with one output; null if it would be mostly noise.</summary>
    public Estimate? ReadCoefficient() => FindClearest()?.Coefficient;

    /// <summary>Reads the change of a numeric outcome, in its unit; null for other tasks, or if it would be mostly noise.</summary>
    public ArmDifference? ReadSlope()
    {
        if (model.Task is not RegressionTask || FindClearest() is not { } clearest)
            return null;
        var interval = GetInterval(clearest.Coefficient);
        var spread = TallyPlan.ScaleOf(model).Spread!.Value;
        return new ArmDifference(model.Strategies[0].Name, new ArmId(ArmKind.ClinicalModel))
        {
            Hospitals = figures.Hospitals,
            Value = spread * clearest.Coefficient.Value,
            Low = spread * interval.Low,
            High = spread * interval.High,
            Level = level,
            Verdict = Decide(interval),
            Patients = figures.Patients,
        };
    }

    private static VerdictKind Decide(Interval interval) => interval.Low > 0 ? VerdictKind.Better : VerdictKind.NotShown;

    private Interval GetInterval(Estimate coefficient) => coefficient.GetInterval(z: Normal.InvCDF(0, 1, (1 + LevelOfClass) / 2));

    private Term? FindClearest()
    {
        var terms = new List<Term>();
        foreach (var (output, fit) in gain.Fits.Index())
        {
            if (fit.ReadFirst(figures.Totals, figures.VarianceFactor) is { } coefficient)
                terms.Add(new Term(output, coefficient));
        }

        return terms.MaxBy(term => term.Coefficient.Value / term.Coefficient.StandardError);
    }

    private sealed record Term(int Output, Estimate Coefficient);
}
