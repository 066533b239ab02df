namespace Lamella.Federation;

/// <summary>Differential privacy by noisy steps on clipped gradients. It covers the training patients, and no test patient.</summary>
internal class PrivateStepsRecipe(TrainingPlan plan) : SignedFiguresRecipe(plan)
{
    public override Protection Protection => Protection.DifferentialPrivacy;

    public override BudgetTariff Tariff => new StepTariff(Study);

    public override ImmutableArray<SiteId> ChargedSites => SummingSites;

    protected override int MinMaskingSites => 0;

    public override List<(bool Applies, MaskConflict Conflict)> ListRequirements(int models) =>
        [.. base.ListRequirements(models), .. OfNoise(Study, Plan.Guarantee!, models)];

    public override TrainingMethod CreateMethod(StrategySpec spec) => new PrivateGradient(Plan, spec);

    /// <summary>The fit takes a fixed number of steps.</summary>
    public override bool? HasConverged(StrategySpec strategy, IReadOnlyList<RoundOutcome> rounds) => true;

    public override long ReportPatients(long patients, DrawSource draws) =>
        Plan.AddCountNoise(patients, draws.Open(0, Purposes.PatientCountNoise));

    public override string DescribeReaders() =>
        Plan.Sum.HidesHospitals ? base.DescribeReaders() : "the coordinator sees the one hospital's model updates, with noise";

    public override string DescribeGuarantee()
    {
        var cost = Plan.Guarantee!.GetCost();
        var recognised = PrivacyAccountant.GetMembersFound(cost);
        var sums = Study.NeedsSums ? ", nor the exact sums that scale inputs, from which patients can be recognised" : "";
        return $"Whoever holds patients' data can recognise at most {100 * recognised:0} % of the training patients, "
            + $"at {100 * PrivacyAccountant.FalseAlarms:0} % false alarms, if half of the study's hospitals are real and honest. "
            + $"{Disclosure.DescribeEpsilon(cost)} {DescribeTestPatients()}{sums}.";
    }

    protected virtual string DescribeTestPatients() => "The guarantee does not cover the results on test patients";

    private static (bool Applies, MaskConflict Conflict)[] OfNoise(StudyProtocol p, PrivacySpec privacy, int models) =>
    [
        (p.Analyses is { } analyses && (p.Task is not BinaryTask || analyses != new AnalysesSpec { Thresholds = analyses.Thresholds }),
            new("analyses", "Differential privacy allows only the counts of two classes.", "thresholds; or set 'analyses=~'")),
        (privacy.Epsilon is not (> 0 and <= 1000) || p.SecureAggregation is not { Blur: false } || p.Seeds.Length != 1
            || p.Split is not ((ColumnSplit or SeededSplit) and { ValidationShare: null }) || p.Inputs.SmallestGroup is not null
            || p.Baselines is not { Local: false, FineTuned: not true }
            || p.Training is not { Rounds: PrivacySpec.Steps, EarlyStopping: null } || p.Strategies.Any(s => s.Rounds is not null),
            new("privacy", $"Noise covers one fit of {PrivacySpec.Steps} steps on one split.", "the settings that a protocol's file gets")),
        (privacy.SharedBy < models, new("privacy.sharedBy", "Every model spends its part of epsilon.", $"{models} or more")),
        (p.Tune is not null || !p.Training.KeepLocal.IsEmpty || p.Baselines.LeftOut is true,
            new("privacy", "Noise covers one shared model with fixed settings.", "without tune, keepLocal and baselines.leftOut")),
        ((MaskRequirements.HasNumbers(p) && p.Inputs.Standardise is Standardisation.Site or Standardisation.Harmonised)
            || p.Inputs.Bags?.Standardise is Standardisation.Site or Standardisation.Harmonised,
            new("inputs", "A hospital's own scale lets one patient change the rows of all others.",
                "standardise: declared; for bags, no standardise")),
        (p.Task is SurvivalTask && p.Plan.HasNetwork, new("privacy",
            "Cox's loss mixes patients, so a network cannot learn survival with noise.", "a regression; draft it with the head 'linear'")),
        (p.Task is SurvivalTask
            ? privacy.Cuts is not { IsEmpty: false } cuts || cuts.Prepend(0).Zip(cuts).Any(c => c.First >= c.Second)
                : privacy.Cuts is not null,
            new("privacy", "Survival with noise needs rising times that divide the follow-up; other tasks have none.",
                "privacy: {epsilon: 5, cuts: [365, 730, 1095, 1825, 2920]}, in the unit of the time")),
    ];
}
