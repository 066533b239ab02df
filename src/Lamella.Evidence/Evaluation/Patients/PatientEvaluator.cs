namespace Lamella.Evidence;

/// <summary>Evaluates patients who are on this computer, from each patient's prediction.</summary>
internal sealed class PatientEvaluator : IEvaluator
{
    /// <summary>So many patients between two fixed cut-offs suffice for a curve and a ratio.</summary>
    private const int MinRiskGroup = 5;

    private readonly StudyProtocol model;
    private readonly TalliedPatients patients;
    private readonly ImmutableArray<double>? fixedCuts;

    /// <summary>The protocol of the members' record has no smallest cell.</summary>
    private readonly int smallestCell;

    /// <param name="fixedCuts">The model's cut-offs for held-out patients; null if they are cut at their own.</param>
    public PatientEvaluator(StudyProtocol model, PatientGroup group, StudyTally tally, TalliedPatients patients,
        ImmutableArray<double>? fixedCuts)
    {
        this.model = model;
        this.patients = patients;
        this.fixedCuts = fixedCuts;
        smallestCell = Math.Max(1, model.Reporting.MinimumCell);
        var plan = (MaskedTallyPlan)model.Plan.Methods[0].Tally!;
        Division = plan.Effects.RiskGroups is { } risks ? Divide(risks.Count, group) : null;
        var sums = TallyTotals.OfPatients(plan.List(model.Plan.Groups.Main), patients, Division);
        Estimates = Estimate(new GroupEstimates(model, group, tally, sums));
    }

    public GroupEstimates Estimates { get; }

    public RiskDivision? Division { get; }

    private PatientSurvival Survival => new(Estimates, patients, smallestCell);

    public GroupFindings ReadFindings()
    {
        var source = smallestCell == 1 && !Estimates.IsOfAddedCohorts
            ? "These figures follow from each patient\u2019s prediction."
            : $"These figures follow from the predictions, in ranges of score with at least {ExactBins.GetSmallestCell(model)} patients.";
        var findings = new GroupFindings(Estimates.Group)
        {
            Totals = new GroupTotals { HasExactCounts = true, Source = source },
            Curves = ReadCurves(),
        };
        if (Estimates.HasOnlySize)
            return findings;

        var table = new PatientCharacteristics(model, patients, smallestCell);
        var rows = table.Describe();
        var byOutcome = Estimates.Group == model.Plan.Groups.Main ? table.DescribeByOutcome() : [];
        var isSurvival = model.Task is SurvivalTask;
        return findings with
        {
            Flow = new FlowReader(Estimates, smallestCell).Read(),
            Characteristics = [.. rows.Select(row => row.Summary)],
            CountedCharacteristics = rows,
            CharacteristicsByOutcome = byOutcome.Length > 1 ? byOutcome : null,
            CharacteristicsByHospital = model.IsPooled && !Estimates.IsOfAddedCohorts ? table.DescribeByHospital() : null,
            MedianFollowUp = isSurvival ? Survival.FindMedianFollowUp() : null,
            MedianSurvival = isSurvival && Estimates.Overall is not null ? Survival.FindMedian(patients.Scored.Outcome) : null,
            CalibrationByHospital = FitHospitals() is [_, ..] fits ? fits : null,
        };
    }

    public EffectFindings? ReadEffects()
    {
        if (Estimates.HasOnlySize)
            return null;

        const string Undetermined = "the term separates the outcomes, or one of the two does not vary";
        const string Protected = "it would describe few patients, directly or by subtraction";
        var effects = new EffectsReader(Estimates, Fit).Read(smallestCell > 1 ? $"{Protected}, or {Undetermined}" : Undetermined);
        if (smallestCell > 1)
        {
            var cleared = new PooledEffects(Estimates.Patients, smallestCell);
            effects = cleared.HideRareCodes(cleared.HideSizes(effects, Estimates.Outcomes?[1]), Estimates, patients);
        }

        effects = effects with { IsExact = true };
        if (Division is null)
            return effects;

        effects = Survival.AddCurves(effects);
        return Estimates.Overall is null ? effects with { Curves = [], Calibration = null } : effects;
    }

    private RiskDivision Divide(int groups, PatientGroup group)
    {
        var scores = patients.Scored.Scores;
        if (fixedCuts is { } cuts)
            return RiskDivision.AtFixedCuts(cuts, RiskDivision.CountSizes(cuts, scores, groups), MinRiskGroup);
        return RiskDivision.AtOwnCuts(RiskDivision.DivideEqually(scores, groups), groups, isHeldOut: group != PatientGroup.Development);
    }

    private GroupEstimates Estimate(GroupEstimates group)
    {
        var scored = patients.Scored;
        var classes = Enumerable.Range(0, Math.Max(2, model.Task.Outputs));
        group = group with
        {
            Patients = scored.Count,
            Hospitals = patients.ListStrata().Count,
            HasOnlySize = scored.Count == 0,
            Outcomes = model.Task is RegressionTask
                ? null : [.. classes.Select(place => scored.Outcome.Count(outcome => outcome == place))],
            Overall = group.Widen(PatientMetric.Measure(model.Task, scored)),
        };
        if (group.Overall is not { } overall)
            return group;

        // A model that only tells pooled cohorts apart must gain nothing.
        if (group.Hospitals > 1)
        {
            var common = overall.ClassSizes.Where(size => Math.Min(size.With, size.Without) >= Math.Max(2, smallestCell));
            return new WithinEstimates(group, [.. common]).Read();
        }

        var difference = patients.Clinical is { } clinical ? group.Widen(PatientMetric.Compare(model.Task, scored, clinical)) : null;
        return group with
        {
            Within = new PartEstimate(overall, group.Hospitals, group.Patients),
            OverClinical = difference is null ? null : new PartEstimate(difference, group.Hospitals, group.Patients),
        };
    }

    private FitResult Fit(StratifiedFit fit)
    {
        var rows = patients.ListStrata().SelectMany(stratum => fit.ReadRows(stratum, Estimates.Totals)).ToList();
        var size = new GroupSize(rows.Count, rows.Count(row => row.IsEvent));
        return new FitResult(fit.Fit(patients, Estimates.Totals, Estimates.VarianceFactor), size);
    }

    private PredictionCurves ReadCurves()
    {
        var curves = new PatientCurves(Estimates, patients, smallestCell).Read();
        if (Division is null || Estimates.Overall is null)
            return curves;

        var compared = SurvivalSummary.CompareEvents(ReadEffects()!);
        return curves with { CalibrationSlope = Estimates.WithInterval(Survival.FitSlope()), ObservedExpected = compared };
    }

    /// <summary>The errors of several external hospitals or cohorts can cancel, so each gets its own calibration.</summary>
    private ImmutableArray<HospitalFit> FitHospitals()
    {
        var fits = new List<HospitalFit>();
        foreach (var own in Estimates.Group == PatientGroup.External ? patients.Strata : [])
        {
            var alone = new PatientEvaluator(model, Estimates.Group, Estimates.Tally, own, fixedCuts);
            var rarest = model.Task is SurvivalTask ? alone.Estimates.Outcomes![1] : alone.Estimates.Outcomes?.Min();
            if (own.Scored.Count < Tally.MinGroup || alone.Estimates.Overall is null || rarest < model.Reporting.MinimumCell)
                continue;

            var curves = alone.ReadCurves();
            fits.Add(new HospitalFit(own.Site!.Value, own.Scored.Count, curves.ObservedExpected, curves.CalibrationSlope));
        }

        return [.. fits];
    }
}
