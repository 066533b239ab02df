namespace Lamella.Evidence;

/// <summary>Evaluates a group from the exact sums of its hospitals (docs/explanations/tally.md).</summary>
internal sealed class ExactEvaluator : IEvaluator
{
    private readonly StudyProtocol model;
    private readonly ExactTallies exact;

    /// <param name="group">The group with its totals.</param>
    /// <param name="fixedCuts">The model's cut-offs for held-out patients; null if they are cut at their own.</param>
    public ExactEvaluator(GroupEstimates group, ImmutableArray<double>? fixedCuts)
    {
        model = group.Model;
        exact = group.Plan.Exact!;
        group = Count(group with { PrefersSigned = true });
        if (!group.HasOnlySize)
            group = Estimate(group with { Totals = group.Totals with { Division = Divide(group, fixedCuts) } });

        // The totals of a few dozen patients can miss the figure of their predictions by 0.01.
        if (group is { Group: PatientGroup.External, Overall: { } summed, Tally.ExternalFigure: { } own } && own.Patients == group.Patients)
            group = group with { Overall = summed with { Value = own.Value, NoiseVariance = 0 } };
        Estimates = group;
    }

    public GroupEstimates Estimates { get; }

    public RiskDivision? Division => Estimates.Totals.Division;

    private TallyTotals Totals => Estimates.Totals;

    /// <summary>Reads what is known of a group before any other totals: what its hospitals have signed, or its size.</summary>
    public static GroupEstimates ReadSize(GroupEstimates group)
    {
        var members = group.Tally.Hospitals;
        if (members.IsEmpty)
            return group with { HasOnlySize = true };
        if (!group.IsHeldOut)
            return group with { Patients = (int)members.Sum(hospital => hospital.Patients), Hospitals = members.Length };

        var (patients, hospitals) = HeldOutTallies.ReadSize(group.Totals);
        return group with
        {
            Patients = patients,
            Hospitals = hospitals,
            UnhiddenPatients = HeldOutTallies.CountAll(group.Totals) - patients,
            HasOnlySize = patients < Tally.MinGroup,
        };
    }

    public GroupFindings ReadFindings()
    {
        var curves = new ExactCurves(Estimates).Read();
        var findings = new GroupFindings(Estimates.Group)
        {
            Totals = DescribeTotals(curves),
            Curves = curves,
            Objection = ExactVote.FindObjection(Totals),
        };
        if (Estimates.HasOnlySize)
            return findings;

        var rows = ReadCharacteristics();
        findings = findings with
        {
            Flow = new FlowReader(Estimates, model.Reporting.MinimumCell).Read(),
            Characteristics = [.. rows.Select(row => row.Summary)],
            CountedCharacteristics = rows,
            MedianFollowUp = exact.Survival?.ReadFollowUp(Totals) ?? Estimates.Plan.FollowUp?.Read(Totals, Estimates.Patients),
        };
        return Division is null ? findings : SurvivalSummary.Add(findings, ReadEffects());
    }

    public EffectFindings? ReadEffects() => Estimates.HasOnlySize ? null : new ExactEffects(Estimates).Read();

    public IEnumerable<(CountKey Key, int[] Counts)> ListExactCounts() => Estimates.HasOnlySize ? [] : new ExactCounts(Estimates).List();

    private static RiskDivision? Divide(GroupEstimates group, ImmutableArray<double>? fixedCuts)
    {
        if (group.Plan.Effects.RiskGroups is not { } risks)
            return null;
        if (fixedCuts is { } cuts)
            return RiskGroups.DivideAt(cuts, group.Totals);
        return RiskDivision.AtOwnCuts(group.Plan.Exact!.Survival!.ReadCuts(group.Totals), risks.Count, group.IsHeldOut);
    }

    private GroupEstimates Count(GroupEstimates group)
    {
        group = ReadSize(group);
        if (ExactVote.FindObjection(group.Totals) is { } objection)
            return group with { HasOnlySize = true, Absence = $"The totals are withheld, because {Explain(objection)}" };
        if (group.HasOnlySize)
            return group;

        var outcomes = model.Task is RegressionTask ? null : ExactBins.ReadOutcomes(group.Totals);
        return group with { Patients = (int)ScoreBins.CountPatients(group.Totals), Outcomes = outcomes };
    }

    private string Explain(ExactObjection objection) => objection switch
    {
        ExactObjection.NoConsent => $"a hospital\u2019s approval lacks \u201C{SiteMetrics.ExactTotals}\u201D.",
        ExactObjection.Difference => "their difference from earlier totals could expose a few patients. A further study needs the same "
            + $"patients, values and hospitals, or a difference of at least {exact.Bins.SmallestCell} patients, or differential privacy.",
        _ => $"they would expose a hospital with fewer than {model.Reporting.MinimumCell} patients. Propose the study without it.",
    };

    private GroupEstimates Estimate(GroupEstimates group)
    {
        var cell = model.Reporting.MinimumCell;
        if (model.Task is RegressionTask)
        {
            group = group with { Overall = group.Widen(OverallRSquared.Read(group.Totals, cell)) };
            return group.Overall is null ? group : new WithinEstimates(group, classSizes: []).Read();
        }

        var overall = SummedFits.HasRareOutcome(group) ? null : new OverallConcordance(exact.Bins).Read(group.Totals, cell);
        group = group with { Overall = group.AssumeShares(group.Widen(overall)) };

        // The other figures would describe the same few patients, unless only a rare class is in the way.
        var tables = Enumerable.Range(0, model.Task.Outputs).Select(output => exact.Bins.ReadTable(group.Totals, output));
        var common = tables.Where(table => !table.HasSmallClass(cell)).Select(table => table.GetClassSizes()).ToArray();
        var hasManyEvents = model.Task is SurvivalTask && group.Outcomes![1] >= Math.Max(Tally.MinGroup, cell);
        return overall is not null || common.Length >= 2 || hasManyEvents ? new WithinEstimates(group, common).Read() : group;
    }

    private ImmutableArray<CharacteristicRow> ReadCharacteristics()
    {
        var variables = exact.Characteristics.Read(Totals);
        var outcome = model.Task is RegressionTask ? null : variables[^1];
        var cell = model.Reporting.MinimumCell;
        return [.. variables.SelectMany(variable => CharacteristicRow.List(variable, Estimates.Patients, cell, variable == outcome))];
    }

    private GroupTotals DescribeTotals(PredictionCurves curves) => new()
    {
        IsExact = ExactVote.HasPassed(Totals),
        HasExactCounts = true,
        CountNoise = Totals.CountNoise,
        SumNoise = Totals.SumNoise,
        Source = curves.IsSmoothed
            ? "The curves are smoothed, because a second exact table of outcomes could single out patients."
            : $"These figures follow from totals over all hospitals, in ranges of score with at least {exact.Bins.SmallestCell} patients.",
        Summary = "Counts were exact. Sums for regressions carried Gaussian noise to protect patients, and the intervals include it.",
        Method = "Ranges of score and time were planned from a histogram with noise, and then counted exactly. Outcomes were counted in "
            + $"ranges of at least {exact.Bins.SmallestCell} patients, and only for the primary model; other curves were fitted to "
            + "a cosine "
            + "series in the ranks. Sums for regressions and subgroups carried Gaussian noise of standard deviation "
            + $"{Totals.SumNoise:0.00}.",
    };
}
