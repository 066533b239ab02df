namespace Lamella.Faults;

/// <summary>Draws federations: networks and regressions, with one run or two in the same attempts.</summary>
internal static class DrawnScenarios
{
    /// <summary>How long an absent hospital is waited for.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromMinutes(20);

    private static readonly ImmutableArray<string> Covariates = ["x0", "x1", "x2"];

    /// <summary>The work of a seed grows with the square of its sites, so few are drawn more often.</summary>
    private static readonly int[] SiteCounts = [3, 3, 3, 4, 4, 4, 4, 4, 5, 6];

    /// <summary>Faults that end attempts are drawn more often, so that they meet each other.</summary>
    private static readonly FaultKind[] Kinds =
    [
        .. Enum.GetValues<FaultKind>().Except(SiteMoves.Kinds), FaultKind.ConsentWithdrawn, FaultKind.ConsentWithdrawn,
        FaultKind.SiteRestored, FaultKind.SiteRestored, FaultKind.HospitalAway, FaultKind.WorkDiffers,
    ];

    public static FaultScenario Draw(ulong seed)
    {
        var random = new RandomStream(seed, "", "masked-scenario", 0);
        var sites = Enumerable.Range(0, SiteCounts[random.NextInt(SiteCounts.Length)])
            .ToImmutableSortedDictionary(i => new SiteId($"site-{(char)('a' + i)}"), _ => (long)(10 + random.NextInt(90)));
        var studies = Enumerable.Range(0, random.NextInt(8) == 0 ? 2 : 1).Select(i => DrawStudy(ref random, seed, i, [.. sites.Keys]))
            .ToImmutableArray();
        var faults = Enumerable.Range(0, 1 + random.NextInt(9)).Select(_ => DrawFault(ref random, [.. sites.Keys])).OrderBy(f => f.At)
            .ToImmutableArray();
        return new FaultScenario
        {
            Seed = seed,
            Studies = studies,
            Sites = sites,
            Faults = faults,
            FaultsEnd = faults.Max(f => f.At + f.For) + TimeSpan.FromMinutes(10),
            Settle = TimeSpan.FromMinutes(10),
        };
    }

    private static PlannedFault DrawFault(ref RandomStream random, List<SiteId> sites)
    {
        var fault = new PlannedFault(Kinds[random.NextInt(Kinds.Length)], sites[random.NextInt(sites.Count)],
            TimeSpan.FromSeconds(random.NextInt(720)), TimeSpan.FromSeconds(10 + random.NextInt(random.NextInt(4) == 0 ? 1800 : 400)),
            random.NextInt(40));
        return fault.Kind == FaultKind.HospitalAway ? fault with { For = fault.For + Deadline } : fault;
    }

    private static StudyProtocol DrawStudy(ref RandomStream random, ulong seed, int index, List<SiteId> sites)
    {
        var study = new StudyProtocol
        {
            Study = $"study-{index}",
            Title = $"Simulated study {index}",
            Seeds = [seed],
            Sites = [.. sites.Select(s => new SiteSpec(s, SiteRole.Train))],
            Dictionary =
            [
                .. Covariates.Select(name => new Variable { Name = name, Type = VariableType.Number, KnownAt = KnownAt.Diagnosis }),
                new Variable { Name = "y", Type = VariableType.Code, Codes = ["no", "yes"], KnownAt = KnownAt.Later },
            ],
            Task = new BinaryTask("y", "yes"),
            Inputs = new InputSpec
            {
                Clinical = Covariates,
                Standardise = random.NextInt(2) == 0 ? Standardisation.Federated : Standardisation.Site,
            },
            Split = new ColumnSplit(),
            Model = HeadPresets.Create("logistic"),
            Training = new TrainingSpec
            {
                Rounds = 2 + random.NextInt(4),
                RoundSteps = 10,
                Batch = 4,
                Optimiser = new OptimiserSpec { LearningRate = 0.1 },
            },
            Strategies = [new LbfgsSpec { Name = "regression" }],
            Baselines = new BaselineSpec(),
            Analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion },
            Quorum = new QuorumSpec { Sites = sites.Count - random.NextInt(sites.Count - 2) },
            SecureAggregation = new SecureAggregationSpec
            {
                Blur = random.NextInt(3) > 0,
                DeadlineHours = Deadline.TotalHours,
                Attempts = 1 + random.NextInt(3),
            },
        };
        if (seed % 8 == 2)
            study = WithSubgroups(study);
        if (seed % 8 == 6)
            study = WithExternalHospital(study);
        return random.NextInt(8) switch
        {
            0 => study with { Strategies = [new FedAvgSpec { Name = "fed" }] },
            1 => study with { Strategies = [new FedAdamSpec { Name = "fed", ServerLearningRate = 0.1 }] },
            2 => study with { Strategies = [new ScaffoldSpec { Name = "fed" }] },
            3 => WithBags(study) with { Strategies = [new FedAvgSpec { Name = "fed" }] },
            4 => study with { Strategies = [new FedAvgSpec { Name = "fed" }, new LbfgsSpec { Name = "regression" }] },
            _ => study,
        };
    }

    /// <summary>Gets a network with a clinical part of its own: under blur, each attempt counts codes again and then continues.</summary>
    private static StudyProtocol WithBags(StudyProtocol study) => study with
    {
        Inputs = study.Inputs with { Bags = new BagInput { Dimension = 2 }, Fusion = Fusion.Late },
        Model = HeadPresets.Create("deepmil", new HeadOptions { Width = 2, Attention = 2, Hidden = [2] }) with { ClinicalSpeed = 1 },
    };

    /// <summary>The last hospital takes part only in the rounds of the tally.</summary>
    private static StudyProtocol WithExternalHospital(StudyProtocol study) => study with
    {
        Sites = [.. study.Sites[..^1], study.Sites[^1] with { Role = SiteRole.External }],
    };

    /// <summary>Subgroups add the rounds of the small regressions to the tally.</summary>
    private static StudyProtocol WithSubgroups(StudyProtocol study) =>
        study with { Analyses = study.Analyses! with { Subgroups = [new() { Variable = "x0", Cuts = [0] }] } };
}
