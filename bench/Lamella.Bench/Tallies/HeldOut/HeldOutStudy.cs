namespace Lamella.Bench;

/// <summary>
/// A made-up validation of a model that has the true risks, at hospitals that send exact totals or have the guarantee. Times and numbers
/// have few possible values.
/// </summary>
internal sealed class HeldOutStudy
{
    /// <summary>Follow-up is in steps of so many months, and ends after one to four of them.</summary>
    private const int Step = 24, Steps = 4;

    private readonly int seed;
    private readonly double baseRisk, strength;
    private RandomStream random;

    /// <param name="epsilon">Null for exact totals.</param>
    public HeldOutStudy(TaskSpec task, int size, int hospitals, int seed, double? epsilon = null)
    {
        this.seed = seed;
        random = new RandomStream((ulong)seed, "held-out", Purposes.Synthetic, 0);
        var small = new SmallStudy(task, size: 0, seed).Protocol;
        var number = small.Dictionary[1] with { Name = "y", Typical = 0, Spread = 1.3 };
        var trained = small with
        {
            Dictionary = task is RegressionTask ? small.Dictionary.SetItem(0, number) : small.Dictionary,
            Inputs = small.Inputs with { Bags = new BagInput { Dimension = 1 }, Fusion = Fusion.Early },
        };
        var sites = Enumerable.Range(0, hospitals).Select(i => $"h{i}");
        var test = EvaluationProtocol.Create(trained, "validation", sites, new StartSpec(Model: "", Scaling: null), epsilon: epsilon);

        // The slides tell nothing about the clinical data here, so their mirror is 0.
        var mirror = new double[task.Outputs * CovariateLayout.Columns(test).Length];
        var ofTesters = test.Analyses! with { SlideMirror = [.. mirror], MeasureScale = true, CountOutliers = true };
        Protocol = epsilon is null ? test : test with { Analyses = ofTesters };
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

    /// <summary>Gets the function that turns the true risk into that of the model.</summary>
    public Func<double, double> Distort { get; init; } = risk => risk;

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

    /// <summary>Takes the totals with the hospitals' own code and noise.</summary>
    public GroupEstimates Tally()
    {
        var bins = Protocol.Plan.Methods[0].Tally!.Bins;
        var hospitals = Patients.GroupBy(patient => patient.Hospital).Select(own => Describe([.. own])).ToList();
        if (Protocol.ExternalPrivacy is not null)
            hospitals = [.. hospitals.Select((own, hospital) => TalliedPatients.OfPrivate(ReportPatient.Select(own, bins, hospital)))];
        return TallyTrial.Run(Protocol, hospitals, seed);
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

    public TalliedPatients Describe(List<HeldOutPatient> own)
    {
        var outcomes = own.ConvertAll(patient => Candidates[patient.Candidate]);
        float[]? times = Protocol.Task is SurvivalTask ? [.. outcomes.Select(one => one.Time)] : null;
        var columns = CovariateLayout.Columns(Protocol).Length;
        var scores = own.SelectMany(patient => Score(Distort(patient.Clinical + patient.OfSlides)));
        return new TalliedPatients(new ScoredPatients([.. outcomes.Select(one => one.Outcome)], [.. scores], Protocol.Task.Outputs, times))
        {
            OfSlides = [.. own.SelectMany(patient => Score(Distort(patient.OfSlides)))],
            Covariates = own.ConvertAll(_ => new float[columns]),
            Analysed = own.ConvertAll(patient => patient.Values.ToImmutableArray()),
            Rows = [.. own.Zip(outcomes, (patient, one) => patient.Values.Append(one.Outcome).ToArray())],
        };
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

        var ofSlides = 0.8 * strength * random.NextGaussian();
        return new HeldOutPatient(hospital, [age, node], clinical, ofSlides, DrawCandidate(clinical + ofSlides));
    }

    private int DrawCandidate(double risk)
    {
        var chances = GetChances(risk);
        var drawn = random.NextDouble();
        return Enumerable.Range(1, chances.Length - 1).Count(first => drawn >= chances[..first].Sum());
    }
}

/// <param name="Clinical">What her clinical data add to the logarithm of the odds or of the hazard, or to her number.</param>
/// <param name="Candidate">Her outcome, among the possible ones.</param>
internal sealed record HeldOutPatient(int Hospital, double[] Values, double Clinical, double OfSlides, int Candidate);
