namespace Lamella.Evidence;

/// <summary>Evaluates a group whose counts all have noise.</summary>
internal sealed class NoisyEvaluator : IEvaluator
{
    private readonly StudyProtocol model;
    private readonly bool hidesOutcomes;

    /// <summary>The standard deviation of the noise on the counts that tie no outcome to a score.</summary>
    private readonly double plainNoise;

    /// <inheritdoc cref="ExactEvaluator(GroupEstimates, ImmutableArray{double}?)"/>
    public NoisyEvaluator(GroupEstimates group, ImmutableArray<double>? fixedCuts, bool hidesOutcomes)
    {
        model = group.Model;
        this.hidesOutcomes = hidesOutcomes;
        plainNoise = group.Totals.NoiseFactor * Tally.CountNoise;
        group = ExactEvaluator.ReadSize(group with { PrefersSigned = true });
        Estimates = group.HasOnlySize
            ? group : Estimate(Count(group with { Totals = group.Totals with { Division = Divide(group, fixedCuts) } }));
    }

    public GroupEstimates Estimates { get; }

    public RiskDivision? Division => Estimates.Totals.Division;

    public GroupFindings ReadFindings()
    {
        var totals = Estimates.Totals;
        var objection = totals.Contains(ExactVote.Name) ? ExactVote.FindObjection(totals) : null;
        var findings = new GroupFindings(Estimates.Group) { Totals = DescribeTotals(), Curves = ReadCurves(), Objection = objection };
        if (Estimates.HasOnlySize)
            return findings;

        var table = Estimates.IsCountExact ? totals["table"].SetItem(0, Estimates.Patients) : totals["table"];
        findings = findings with
        {
            Flow = new FlowReader(Estimates, smallestCell: 0).Read() with { CountNoise = plainNoise },
            Characteristics = new FirstTable(model).Describe(table.AsSpan()),
            MedianFollowUp = Estimates.Plan.FollowUp?.Read(totals, Estimates.Patients),
        };
        return SurvivalSummary.Add(findings, ReadEffects());
    }

    public EffectFindings? ReadEffects()
    {
        if (Estimates.HasOnlySize)
            return null;

        var sums = new SummedFits(Estimates);
        var effects = new EffectsReader(Estimates, sums.Read).Read(sums.WhyWithheld);
        var hasCurves = Division is not null && sums.HasEnoughForCurves;
        return effects with
        {
            Subgroups = [.. effects.Subgroups.GroupBy(level => level.Variable).SelectMany(AddUp)],
            Curves = hasCurves ? [.. sums.DrawCurves(sums.ReadLifeTables(), effects.MinAtRisk)] : [],
        };

        // The subgroups of a variable add up to all patients, unless some lack its value.
        IEnumerable<SubgroupEffect> AddUp(IEnumerable<SubgroupEffect> levels)
        {
            var sizes = levels.Select(level => level.Score.Size).OfType<GroupSize>().ToList();
            var noiseOfSum = Estimates.Totals.CountNoise * Math.Sqrt(2 * sizes.Count);
            if (sizes.Count < levels.Count() || sizes.Sum(size => size.Patients) < Estimates.Patients - (3 * noiseOfSum))
                return levels;
            return levels.Zip(sums.FitToAll(sizes), (level, size) => level with { Score = level.Score with { Size = size } });
        }
    }

    /// <summary>Own cut-offs were the quantiles of the normal distribution, in each fold's scale.</summary>
    private RiskDivision? Divide(GroupEstimates group, ImmutableArray<double>? fixedCuts)
    {
        if (group.Plan.Effects.RiskGroups is not { } risks)
            return null;
        if (fixedCuts is { } kept)
            return RiskGroups.DivideAt(kept, group.Totals);

        double[] borders = risks.Count switch { 2 => [0], 3 => [-0.4307, 0.4307], _ => [-0.6745, 0, 0.6745] };
        var cuts = borders.Select(border => Math.Round(FoldScale.OfModel(model).Restore(border, group.Totals), 3) + 0.0);
        return RiskDivision.AtOwnCuts([.. cuts.Distinct()], risks.Count, group.IsHeldOut);
    }

    /// <summary>
    /// The table of characteristics ends with the patients of each outcome. A single split has no exact number to fit them to.
    /// </summary>
    private GroupEstimates Count(GroupEstimates group)
    {
        if (!group.IsHeldOut && model.Split is not CrossValidation)
            return group with { IsCountExact = false, Patients = (int)Math.Round(ScoreBins.CountPatients(group.Totals)) };
        if (model.Task is RegressionTask)
            return group;
        return group with { Outcomes = WholeCounts.Fit(group.Totals["table"][^Math.Max(2, model.Task.Outputs)..], group.Patients) };
    }

    private GroupEstimates Estimate(GroupEstimates group)
    {
        var bins = new NoisyBins(group);
        var cell = model.Reporting.MinimumCell;
        var isSurvival = model.Task is SurvivalTask;
        group = group with { Overall = group.AssumeShares(group.Widen(ReadOverall(group, bins))) };

        var tables = Enumerable.Range(0, model.Task.Outputs).Select(bins.Read);
        var common = tables.Where(table => !table.HasSmallClass(bins.GetSmallestClass(plainNoise))).Select(table => table.GetClassSizes());
        var hasManyEvents = group.IsHeldOut && isSurvival && group.Outcomes![1] >= Math.Max(Tally.MinGroup, cell);
        if (group.Overall is not null || common.Count() >= 2 || hasManyEvents)
            group = new WithinEstimates(group, [.. common]).Read();

        // The figure within hospitals needs no bins, and so has less noise. At one hospital, it is the overall figure.
        var isPrecise = group.Overall?.NoiseVariance <= Math.Pow(OverallConcordance.MaxNoise, 2);
        if (!hidesOutcomes || !isSurvival || group.Within is null || isPrecise)
            return group;
        return group with { Overall = group.Hospitals == 1 ? group.Within.Figure : null };
    }

    private Estimate? ReadOverall(GroupEstimates group, NoisyBins bins)
    {
        if (model.Task is RegressionTask)
            return OverallRSquared.Read(group.Totals, model.Reporting.MinimumCell);

        // Noise on the many bins of a C-index can feign enough events.
        var hasFewEvents = model.Task is SurvivalTask && group.Outcomes?[1] < bins.GetSmallestClass(group.Totals.CountNoise);
        if (hasFewEvents || SummedFits.HasRareOutcome(group))
            return null;

        var noise = hidesOutcomes ? group.Totals.NoiseFactor * HiddenOutcomes.Of(model.Task).Curve : plainNoise;
        return new NoisyConcordance(group, noise, shiftsSurvival: hidesOutcomes).Read();
    }

    private PredictionCurves ReadCurves()
    {
        var noise = Estimates.Totals.CountNoise;
        var curves = new PredictionCurves(noise);
        if (!new SummedFits(Estimates).HasEnoughForCurves)
            return curves with { Absence = CurveDrawing.TooFew };

        curves = new SummedCurves(Estimates, new NoisyBins(Estimates).Tabulate).Read(curves, noise);
        return model.Task is BinaryTask or MulticlassTask ? new RateTables(Estimates, noise).AddTallied(curves) : curves;
    }

    private GroupTotals DescribeTotals() => new()
    {
        CountNoise = Estimates.Totals.CountNoise,
        SumNoise = Estimates.Totals.SumNoise,
        Source = "These figures follow from counts over all hospitals by range of score, each with noise of about "
            + $"{Estimates.Totals.CountNoise:0.0}. Groups of fewer than {Tally.MinGroup} patients are left out.",
        Summary = "Counts and sums carried Gaussian noise to protect patients, and the intervals include it.",
        Method = $"The hospitals added Gaussian noise of standard deviation {plainNoise:0.0} to counts, and of "
            + $"{plainNoise * Tally.SumNoise:0.00} to other sums.",
        Limit = "Figures over several hospitals carry a little noise that protects patients. Their intervals include it, but they can "
            + "differ from the hospitals\u2019 own figures in the second decimal.",
    };
}
