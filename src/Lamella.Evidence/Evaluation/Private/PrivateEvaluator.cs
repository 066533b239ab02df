using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>Evaluates a group from its private sums: a noisy number of patients, the accuracy, and a held-out group's details.</summary>
internal sealed class PrivateEvaluator : IEvaluator
{
    /// <summary>A noisy survival curve goes on while so many are at risk.</summary>
    public const int MinAtRisk = 10;

    private readonly PrivateTally sums;
    private readonly TallyTotals totals;

    /// <param name="group">The group with its totals.</param>
    public PrivateEvaluator(GroupEstimates group, PrivateTally sums)
    {
        this.sums = sums;
        totals = group.Totals;
        Estimates = group with { IsCountExact = false, HasOnlySize = true };
        if (totals[PrivateTally.OutcomesName].All(count => count == 0))
            Estimates = Estimates with { Absence = "Under differential privacy, the external hospitals test only the primary model." };
        else if (!group.Tally.Hospitals.IsEmpty)
            Estimates = Estimate(Estimates);
    }

    public GroupEstimates Estimates { get; }

    public RiskDivision? Division => null;

    /// <summary>Gets how its details were tallied; null if it has none.</summary>
    private HeldOutDetails? Details => Estimates.HasOnlySize ? null : sums.Details;

    /// <summary>Gets its events, or its patients of the rarest class, with noise.</summary>
    private double Rarest => sums.CountRarest(PrivateTally.ReadOutcomes(totals));

    private bool HasEnoughForCurves => Estimates.Patients >= HeldOutDetails.MinPatients && Rarest >= HeldOutDetails.MinEvents;

    /// <summary>Gets whether the test of the slides has known what the clinical data predict of them.</summary>
    private bool HasMirror =>
        Estimates.Model.Plan.Guarantee is not null || TesterReport.FindMirror(Estimates.Model, totals.Development!) is not null;

    public GroupFindings ReadFindings()
    {
        const string NoCurves = "There are no curves: under differential privacy, only held-out patients get them.";
        var curves = Details is { } details
            ? new PrivateCurves(Estimates, details, GetNoise).Read(HasEnoughForCurves)
            : new PredictionCurves(totals.CountNoise) { Absence = Estimates.Absence ?? NoCurves };
        var clinical = Estimates.HasOnlySize ? null : Estimates.Widen(sums.ReadClinical(totals));
        var notes = new FigureNotes(Estimates.Model, isLocal: false);
        return new GroupFindings(Estimates.Group)
        {
            Totals = new GroupTotals
            {
                IsPrivate = true,
                CountNoise = totals.CountNoise,
                SumNoise = totals.SumNoise,
                HasOutliers = !Estimates.HasOnlySize && sums.HasOutliers(totals),
                Summary = "Counts and sums with differential privacy carried Gaussian noise, and the intervals include it.",
            },
            Curves = curves,
            Figures = clinical is null ? [] : [notes.Create(FigureKind.ClinicalModel, clinical, Estimates)],
            SlideTest = Details?.SlideTest is { } test && HasEnoughForCurves && HasMirror ? ReadSlideTest(test) : null,
        };
    }

    public EffectFindings ReadEffects()
    {
        var effects = EffectsReader.CreateEmpty(Estimates) with { MinAtRisk = MinAtRisk };
        if (!Estimates.HasOnlySize && PrivateSurvival.FindCut(totals.Development!) is { } cut)
            effects = effects with { RiskCuts = [cut] };
        return AddCurves(effects);
    }

    private GroupEstimates Estimate(GroupEstimates group) => group with
    {
        HasOnlySize = false,
        Patients = (int)Math.Round(PrivateTally.ReadOutcomes(totals).Sum()),
        Hospitals = group.Tally.Hospitals.Length,
        Overall = group.Widen(sums.ReadModel(totals)),
    };

    private double GetNoise(string name) => sums.GetNoise(name, totals);

    private EffectFindings AddCurves(EffectFindings effects)
    {
        if (Details?.Survival is not { } survival || !HasEnoughForCurves)
            return effects;

        var names = EffectsReader.NameGroups(PrivateSurvival.Groups, isCutAgain: effects.RiskCuts is null);
        return effects with { Curves = [.. names.Select(ReadCurve)] };

        RiskCurve ReadCurve(string name, int group)
        {
            var counts = PrivateSurvival.ReadCounts(totals, group);
            var points = LifeTable.Read(survival.Times, counts, GetNoise(PrivateSurvival.TableName), varianceFactor: 1, MinAtRisk);
            var patients = (int)Math.Max(0, Math.Round(points[0].AtRisk));
            var events = Math.Clamp((int)Math.Round(counts.Events), 0, patients);
            return new RiskCurve(name, new GroupSize(patients, events), points) { Place = group };
        }
    }

    private SlideTest ReadSlideTest(PrivateSlideTest test)
    {
        // A partial correlation of 2.8 standard errors is found in four studies of five.
        const double ErrorsForPower = 2.8;
        var result = test.Read(totals, GetNoise, Estimates.Hospitals);
        var gain = EstimateGain(ErrorsForPower * result.CorrelationError);
        return new SlideTest(Estimates.Patients, Math.Round(result.Z, 2), Math.Ceiling(100 * gain) / 100);
    }

    /// <summary>Estimates what a partial correlation adds to the figure of a model that is as good as the study's.</summary>
    private double EstimateGain(double correlation)
    {
        var task = Estimates.Model.Task;
        var figure = Estimates.Overall!.Value;
        if (task is RegressionTask)
            return Math.Min(1, correlation * correlation) * (1 - Math.Clamp(figure, 0, 1));

        // For normal scores, AUC = Φ(d / √2). An independent score adds its squared coefficient to d².
        var share = Rarest / Estimates.Patients;
        var variance = task is SurvivalTask ? share : share * (1 - share);
        var known = Math.Clamp(figure, 0.5, 0.99);
        var distance = Math.Sqrt(2) * Normal.InvCDF(0, 1, known);
        var raised = Math.Sqrt((distance * distance) + (correlation * correlation / variance));
        return Normal.CDF(0, 1, raised / Math.Sqrt(2)) - known;
    }
}
