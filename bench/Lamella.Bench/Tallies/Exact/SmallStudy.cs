using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>
/// A made-up group of two to five hospitals with the scores of three fixed models, as held-out patients have them. About 15 to 60 patients
/// have the event. The hospitals' own tallies count them.
/// </summary>
internal sealed class SmallStudy
{
    /// <summary>The models: on clinical data alone, and two that also read the same lesion in the slides.</summary>
    public const int Clinical = 0, Primary = 1, Models = 3;

    private readonly int seed;
    private readonly List<Patient> patients = [];
    private readonly double baseRisk;
    private RandomStream random;

    public SmallStudy(TaskSpec task, int size, int seed)
    {
        this.seed = seed;
        random = new RandomStream((ulong)seed, "small-study", Purposes.Synthetic, 0);
        Protocol = Describe(task);

        var events = Math.Min(size / 2, 15 + random.NextInt(40));
        baseRisk = Math.Log((double)events / (size - events));
        var strength = 0.2 + (1.3 * random.NextDouble());
        var hospitals = 2 + random.NextInt(4);
        for (var i = 0; i < size; i++)
            patients.Add(DrawPatient(i % hospitals, strength));
    }

    public static TaskSpec Binary { get; } = new BinaryTask("y", "1");

    public static TaskSpec Classes { get; } = new MulticlassTask("y", ["0", "1", "2"]);

    public static TaskSpec Survival { get; } = new SurvivalTask("months", "y", CoxLoss.Exponential) { TypicalTime = 60 };

    public StudyProtocol Protocol { get; }

    public List<TalliedPatients> ListHospitals(int model) =>
        [.. patients.GroupBy(patient => patient.Hospital).Select(own => Describe([.. own], model))];

    public GroupEstimates Tally(int model, bool isPrimary, bool consents = true) =>
        TallyTrial.Run(Protocol, ListHospitals(model), seed, new ExactOrder(consents, Exposed: [], isPrimary));

    /// <summary>Sets a model's findings beside its predictions.</summary>
    public ExactGroup Compare(int model, GroupEstimates figures)
    {
        var curves = figures.Evaluate().ReadFindings().Curves;
        var group = new GroupFindings(figures.Group) { Curves = curves, Outcomes = [.. figures.Outcomes!] };
        var effects = figures.Evaluate().ReadEffects()!;
        var rows = patients.ConvertAll(one =>
            new TestedPatient(one.Outcome, Protocol.Task is SurvivalTask ? one.Time : null, [.. Score(one.Risks[model])]));
        return new ExactGroup(ToJson(group), ToJson(effects), rows);
    }

    private static JsonNode ToJson(object findings) => JsonSerializer.SerializeToNode(findings, JsonSerializerOptions.Web)!;

    private static StudyProtocol Describe(TaskSpec task)
    {
        static Variable Number(string name, double typical, double spread) =>
            new() { Name = name, Type = VariableType.Number, Typical = typical, Spread = spread, KnownAt = KnownAt.Diagnosis };
        static Variable Code(string name) =>
            new() { Name = name, Type = VariableType.Code, Codes = ["0", "1"], KnownAt = KnownAt.Diagnosis };

        var analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion };
        if (task is BinaryTask or SurvivalTask)
        {
            ImmutableArray<SubgroupSpec> subgroups = [new() { Variable = "age", Cuts = [60] }, new() { Variable = "node" }];
            analyses = analyses with { AdjustFor = ["age", "node"], Subgroups = subgroups };
        }

        return TallyTrial.Binary with
        {
            Dictionary = [Code("y"), Number("age", 60, 10), Code("node"), Number("months", 45, 25)],
            Task = task,
            Inputs = new InputSpec { Clinical = ["age", "node"] },
            Analyses = analyses with { Thresholds = task is BinaryTask ? [0.2, 0.5] : null, RiskGroups = task is SurvivalTask ? 2 : null },
            Reporting = new ReportingSpec { MinimumCell = 5 },
        };
    }

    private Patient DrawPatient(int hospital, double strength)
    {
        var age = Math.Round(60 + (10 * random.NextGaussian()));
        var node = random.NextInt(2);
        var clinical = strength * ((0.05 * (age - 60)) + (0.73 * (node - 0.5)));
        var risk = clinical + (0.8 * strength * random.NextGaussian());

        // One patient of every second study lacks a value, so that complete cases differ from all patients by her alone.
        var isIncomplete = patients.Count == 0 && seed % 2 == 0;
        double[] values = [age, isIncomplete ? double.NaN : node];
        double[] risks = [clinical, risk + (0.1 * random.NextGaussian()), risk + (0.1 * random.NextGaussian())];
        var chance = random.NextDouble();
        if (Protocol.Task is SurvivalTask task)
        {
            var death = -task.TypicalTime!.Value * Math.Log(1 - chance) / Math.Exp(baseRisk + risk);
            var lastContact = 5 + (90 * random.NextDouble());
            var time = (float)Math.Round(0.1 + Math.Min(death, lastContact), 1);
            return new Patient(hospital, values, risks, death < lastContact ? 1 : 0, time);
        }

        var shares = Score(risk);
        if (Protocol.Task is BinaryTask)
            return new Patient(hospital, values, risks, chance < shares[0] ? 1 : 0, Time: 0);
        return new Patient(hospital, values, risks, Enumerable.Range(1, 2).Count(first => chance >= shares[..first].Sum()), Time: 0);
    }

    private float[] Score(double risk)
    {
        if (Protocol.Task is SurvivalTask)
            return [(float)(baseRisk + risk)];

        var odds = Math.Exp(baseRisk + risk);
        if (Protocol.Task is BinaryTask)
            return [(float)(odds / (1 + odds))];

        double[] weights = [Math.Exp(-risk), 1, 2 * odds];
        return Array.ConvertAll(weights, weight => (float)(weight / weights.Sum()));
    }

    private TalliedPatients Describe(List<Patient> own, int model)
    {
        float[]? times = Protocol.Task is SurvivalTask ? [.. own.Select(patient => patient.Time)] : null;
        var scores = own.SelectMany(patient => Score(patient.Risks[model]));
        var outcomes = own.Select(patient => patient.Outcome);
        return new TalliedPatients(new ScoredPatients([.. outcomes], [.. scores], Protocol.Task.Outputs, times))
        {
            Analysed = own.ConvertAll(patient => patient.Values.ToImmutableArray()),
            Rows = own.ConvertAll(patient => patient.Values.Append(patient.Outcome).ToArray()),
        };
    }

    /// <param name="Risks">What each model adds to the logarithm of the odds, or of the hazard.</param>
    private sealed record Patient(int Hospital, double[] Values, double[] Risks, float Outcome, float Time);
}
