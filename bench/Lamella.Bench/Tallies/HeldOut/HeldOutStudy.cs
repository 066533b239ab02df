namespace Lamella.Bench;

/// <summary>
/// The external hospitals of a made-up study, with the scores of a clinical model and of two that also read slides. The study has a
/// draft's analyses. Outcomes have few possible values, which an attacker can try one by one.
/// </summary>
internal sealed class HeldOutStudy
{
    public const int Clinical = 0, Primary = 1, Models = 3;

    /// <summary>Follow-up is in steps of so many months, and ends after one to four of them.</summary>
    private const int Step = 24, Steps = 4;

    private readonly int seed;
    private readonly double baseRisk, strength;
    private RandomStream random;

    public HeldOutStudy(TaskSpec task, int size, int hospitals, int seed, int version = AnalysesSpec.NewestVersion)
    {
        this.seed = seed;
        random = new RandomStream((ulong)seed, "held-out", Purposes.Synthetic, 0);
        var small = new SmallStudy(task, size: 0, seed).Protocol;
        var external = Enumerable.Range(0, hospitals).Select(i => new SiteSpec(new SiteId($"h{i}"), SiteRole.External));
        var number = small.Dictionary[1] with { Name = "y", Typical = 0, Spread = 1.3 };
        Protocol = small with
        {
            Sites = [.. external, new SiteSpec(new SiteId("training"), SiteRole.Train)],
            Dictionary = task is RegressionTask ? small.Dictionary.SetItem(0, number) : small.Dictionary,
            Inputs = small.Inputs with { Bags = new BagInput { Dimension = 1 } },
            Analyses = small.Analyses! with { Version = version, RiskGroups = null, Times = task is SurvivalTask ? [24, 48, 72] : null },
        };

        baseRisk = -1.2 * random.NextDouble();
        strength = 0.2 + (1.3 * random.NextDouble());
        Patients = Draw(size, hospitals);
    }

    public static IReadOnlyDictionary<string, TaskSpec> Tasks { get; } = new Dictionary<string, TaskSpec>
    {
        ["binary"] = SmallStudy.Binary,
        ["survival"] = SmallStudy.Survival,
        ["classes"] = SmallStudy.Classes,
        ["number"] = new RegressionTask("y"),
    };

    public StudyProtocol Protocol { get; }

    public List<HeldOutPatient> Patients { get; }

    /// <summary>Gets by how much the risks of these patients exceed those of the training patients.</summary>
    public double Shift { get; init; }

    /// <summary>Gets the possible outcomes.</summary>
    public (float Outcome, float Time)[] Candidates => field ??= Protocol.Task switch
    {
        SurvivalTask => [.. Enumerable.Range(0, 2 * Steps).Select(i => (i % 2, Step * (1 + (i / 2))))],
        RegressionTask => [.. Enumerable.Range(-2, 5).Select(value => (value, 0))],
        _ => [.. Enumerable.Range(0, Math.Max(2, Protocol.Task.Outputs)).Select(value => (value, 0))],
    };

    /// <summary>Draws further patients of the same population.</summary>
    public List<HeldOutPatient> Draw(int size, int hospitals) =>
        [.. Enumerable.Range(0, size).Select(i => DrawPatient(i * hospitals / size))];

    /// <summary>Gets the same patients, with outcomes that are drawn again from their risks.</summary>
    public List<HeldOutPatient> Redraw() => Patients.ConvertAll(one => one with { Candidate = DrawCandidate(one.Risks[Primary]) });

    /// <summary>Gets the protocol of a model. The clinical one has neither slides nor ratios.</summary>
    public StudyProtocol ProtocolOf(int model) => Protocol with
    {
        Strategies = [new LbfgsSpec { Name = $"model-{model}" }],
        Inputs = model == Clinical ? Protocol.Inputs with { Bags = null } : Protocol.Inputs,
        Analyses = model == Clinical ? Protocol.Analyses! with { AdjustFor = null, Subgroups = null } : Protocol.Analyses,
    };

    public List<TalliedPatients> ListHospitals(int model) =>
        [.. Patients.GroupBy(patient => patient.Hospital).Select(own => Describe([.. own], model))];

    /// <summary>Takes a model's totals with the hospitals' own code.</summary>
    public StudyTally Tally(StudyProtocol protocol, int model, bool consents, int attempt = 1)
    {
        var hospitals = ListHospitals(model);
        var exact = new ExactOrder(consents, Exposed: [], model == Primary);
        var totals = TallyTrial.Sum(protocol, hospitals, exact, PatientGroup.External, site => new(GetDraws(site), site, attempt, []),
            Protocol.Task is SurvivalTask ? TallyDevelopment(model) : null);
        var members = hospitals.Select(hospital => new TalliedHospital(hospital.Site!.Value, hospital.Scored.Count));
        return new StudyTally(totals, hospitals.Count, [.. members]);
    }

    /// <summary>Gets a hospital's draws, under a secret of its own.</summary>
    public DrawSource GetDraws(SiteId site) => new(site.Value, SHA256.HashData(Encoding.UTF8.GetBytes($"{seed}:{site}")));

    /// <summary>Gets a hospital's scores by the most own models that are sent, each with its errors, and by their ensemble.</summary>
    public List<RivalScores> ScoreRivals(SiteId hospital)
    {
        var errors = new RandomStream((ulong)seed, hospital.Value, Purposes.Synthetic, 0);
        var patients = Patients.FindAll(patient => $"h{patient.Hospital}" == hospital.Value);
        var models = new List<RivalScores>();
        for (var model = 0; model < OwnModelRules.MaxModels; model++)
        {
            var risks = patients.ConvertAll(patient => patient.Risks[Primary] + (strength * errors.NextGaussian()));
            models.Add(new RivalScores(ArmNames.Local(new SiteId($"t{model}")), [.. risks.SelectMany(Score)]));
        }

        return [.. models, RivalScores.Average(models, models.ConvertAll(_ => new ScoreScale(Mean: 0, Deviation: 1)))];
    }

    public TalliedFigures ReadFigures(int model, bool consents)
    {
        var protocol = ProtocolOf(model);
        return protocol.Plan.Methods[0].Tally!.ReadFigures(Tally(protocol, model, consents), PatientGroup.External);
    }

    /// <summary>Gets the chance of each candidate at a risk.</summary>
    public double[] GetChances(double risk)
    {
        double[] weights = Protocol.Task switch
        {
            SurvivalTask => [.. Candidates.Select(one => GetChanceInTime(risk, one.Outcome == 1, one.Time))],
            RegressionTask => [.. Candidates.Select(one => Math.Exp(-Math.Pow(one.Outcome - risk, 2) / 2))],
            MulticlassTask => [Math.Exp(-risk), 1, 2 * Math.Exp(baseRisk + risk)],
            _ => [1, Math.Exp(baseRisk + risk)],
        };
        return Array.ConvertAll(weights, weight => weight / weights.Sum());
    }

    public TalliedPatients Describe(List<HeldOutPatient> own, int model)
    {
        var outcomes = own.ConvertAll(patient => Candidates[patient.Candidate]);
        float[]? times = Protocol.Task is SurvivalTask ? [.. outcomes.Select(one => one.Time)] : null;
        float[] ScoreAll(Func<double[], double> risk) => [.. own.SelectMany(patient => Score(risk(patient.Risks)))];

        var scores = ScoreAll(risks => risks[model]);
        return new TalliedPatients(new ScoredPatients([.. outcomes.Select(one => one.Outcome)], scores, Protocol.Task.Outputs, times))
        {
            Site = new SiteId($"h{own[0].Hospital}"),
            Clinical = model == Clinical ? null : ScoreAll(risks => risks[Clinical]),
            OfSlides = ScoreAll(risks => risks[model] - risks[Clinical]),
            Analysed = own.ConvertAll(patient => patient.Values.ToImmutableArray()),
            Rows = [.. own.Zip(outcomes, (patient, one) => patient.Values.Append(one.Outcome).ToArray())],
        };
    }

    /// <summary>Takes the totals that fix the cut-offs. The training patients have the same scores, less a shift.</summary>
    private List<TallyTotal> TallyDevelopment(int model)
    {
        var patients = Describe(Patients.ConvertAll(one => one with { Risks = Array.ConvertAll(one.Risks, risk => risk - Shift) }), model);
        var noisy = new ExactOrder(Consents: false, Exposed: [], model == Primary);
        var totals = TallyTrial.Sum(ProtocolOf(Clinical), [patients], noisy, PatientGroup.Development, site => new(site, site, seed, []));
        return [.. totals.Where(total => !total.Name.StartsWith(HeldOutTallies.PrefixOf(PatientGroup.External), StringComparison.Ordinal))];
    }

    /// <summary>The last contact is equally likely after each step.</summary>
    private double GetChanceInTime(double risk, bool isEvent, float time)
    {
        double GetSurvival(double months) => RiskGroups.PredictSurvival((SurvivalTask)Protocol.Task, Score(risk)[0], months);

        var laterContacts = Steps + 1 - (time / Step);
        return isEvent ? laterContacts * (GetSurvival(time - Step) - GetSurvival(time)) : GetSurvival(time);
    }

    private float[] Score(double risk) => Protocol.Task switch
    {
        SurvivalTask => [(float)(baseRisk + risk)],
        RegressionTask => [(float)GetChances(risk).Zip(Candidates, (chance, one) => chance * one.Outcome).Sum()],
        MulticlassTask => Array.ConvertAll(GetChances(risk), chance => (float)chance),
        _ => [(float)GetChances(risk)[1]],
    };

    private HeldOutPatient DrawPatient(int hospital)
    {
        var age = Math.Round(60 + (10 * random.NextGaussian()));
        var node = random.NextInt(2);
        var clinical = strength * ((0.05 * (age - 60)) + (0.73 * (node - 0.5)));

        // The primary model has the true risk. The other one on slides errs, so that its sums are further equations.
        var risk = clinical + (0.8 * strength * random.NextGaussian());
        double[] risks = [clinical, risk, risk + (0.7 * strength * random.NextGaussian())];
        return new HeldOutPatient(hospital, [age, node], risks, DrawCandidate(risk));
    }

    private int DrawCandidate(double risk)
    {
        var chances = GetChances(risk);
        var drawn = random.NextDouble();
        return Enumerable.Range(1, chances.Length - 1).Count(first => drawn >= chances[..first].Sum());
    }
}

/// <param name="Risks">What each model adds to the logarithm of the odds or of the hazard, or its number.</param>
/// <param name="Candidate">Her outcome, among the possible ones.</param>
internal sealed record HeldOutPatient(int Hospital, double[] Values, double[] Risks, int Candidate);
