namespace Lamella.Bench;

/// <summary>Takes the rounds of a tally in one place, with the hospitals' own code and noise but without masks.</summary>
internal static class TallyTrial
{
    private static readonly ExactOrder AsPrimary = new(Consents: true, Exposed: [], IsPrimary: true);

    public static ExactOrder AsOtherModel => AsPrimary with { IsPrimary = false };

    /// <summary>Gets a study with a binary outcome and no predictors.</summary>
    public static StudyProtocol Binary { get; } = new()
    {
        Study = "made-up",
        Title = "",
        Seeds = [1],
        Sites = [],
        Dictionary = [new Variable { Name = "y", Type = VariableType.Code, Codes = ["0", "1"], KnownAt = KnownAt.Later }],
        Task = new BinaryTask("y", "1"),
        Inputs = new InputSpec(),
        Split = new CrossValidation(),
        Model = new ModelSpec { Head = "", Blocks = [] },
        Training = new TrainingSpec { Rounds = 1, Batch = 1, Optimiser = new OptimiserSpec { LearningRate = 1 } },
        Strategies = [new LbfgsSpec { Name = "fit" }],
        Baselines = new BaselineSpec(),
        SecureAggregation = new SecureAggregationSpec(),
        Analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion, Thresholds = [0.5] },
    };

    /// <param name="draw">Decides the noise.</param>
    public static GroupEstimates Run(StudyProtocol model, IReadOnlyList<TalliedPatients> hospitals, int draw, ExactOrder? exact = null)
    {
        var totals = Sum(model, hospitals, exact ?? AsPrimary, model.Plan.Groups.Main, site => new Blur(site, site, draw, []));
        var members = hospitals.Select((hospital, i) => new TalliedHospital(new SiteId($"h{i}"), hospital.Scored.Count));
        return new StudyTally(totals, hospitals.Count, [.. members]).ListFigures(model).First();
    }

    /// <summary>Opens the curves and ratios of the group.</summary>
    public static IEvaluator Evaluate(this GroupEstimates figures) => figures.Tally.Evaluate(figures.Model)[0];

    /// <summary>Takes all rounds for one group of patients. Its hospitals are h0, h1 and so on.</summary>
    public static ImmutableArray<TallyTotal> Sum(StudyProtocol model, IReadOnlyList<TalliedPatients> hospitals, ExactOrder? exact,
        PatientGroup group, Func<SiteId, Blur> getDraws)
    {
        var (plan, totals) = (model.Plan.Methods[0].Tally!, ImmutableArray<TallyTotal>.Empty);
        for (var round = 0; round < plan.Rounds; round++)
        {
            var order = new AttemptOrder(1, hospitals.Count, [], false) { Tally = totals, Exact = exact };
            var files = hospitals.Select((patients, i) => plan.Sum(round, patients, order, getDraws(new($"h{i}")), "", group)).ToList();
            var read = plan.Read(round, [.. files[0].Select((_, cell) => files.Sum(file => (double)file[cell]))]);
            totals = totals.AddRange(read);
        }

        return totals;
    }

    /// <summary>Takes the sums of some tallies without noise.</summary>
    public static TallyTotals RunExactly(IEnumerable<Tally> tallies, IReadOnlyList<TalliedPatients> hospitals) =>
        TallyTotals.OfPatients(tallies.Where(tally => tally.Name != ExactVote.Name), TalliedPatients.Pool([.. hospitals]), division: null);

    /// <summary>Reads the actuarial curve of a risk group, which a model has unless it is the primary one.</summary>
    public static List<SurvivalPoint> ReadSurvival(this RiskGroups groups, TallyTotals totals, int group, double varianceFactor) =>
        LifeTable.Read(groups.Times, groups.ReadCounts(totals)[group], totals.CountNoise, varianceFactor, minAtRisk: 1);

    /// <summary>Runs trials with the seeds from 1, on all cores.</summary>
    public static List<T> Repeat<T>(int times, Func<int, T> trial) =>
        [.. Enumerable.Range(1, times).AsParallel().AsOrdered().Select(trial)];
}
