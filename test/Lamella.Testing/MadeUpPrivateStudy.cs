using Lamella.Evidence;

namespace Lamella.Testing;

/// <summary>A study with a guarantee, and patients whose outcome follows from a few features and their age.</summary>
internal sealed class MadeUpPrivateStudy
{
    private const int Features = 6;

    private RandomStream random;

    /// <param name="task">One of <see cref="Tasks"/>.</param>
    /// <param name="hospitals">Those that train. One more only tests.</param>
    /// <param name="declared">The dictionary's typical time, or its spread of a number, over the true one.</param>
    public MadeUpPrivateStudy(string task, ulong seed, int hospitals = 4, double epsilon = 5, double declared = 1)
    {
        random = new RandomStream(seed, task, "patients", 0);
        var sample = SampleStudy.Of("private", Enumerable.Range(0, hospitals).Select(number => new SiteId($"h{number}")));
        Protocol = Protocols.GuaranteeSettings.Apply(sample with
        {
            Sites = sample.Sites.Add(new SiteSpec(new SiteId("external"), SiteRole.External)),
            Dictionary = [.. sample.Dictionary.Remove(SampleStudy.Outcome).SelectMany(x => new[] { x, x with { Name = "y" } })
                .Select(v => v with { Typical = 1, Spread = 1.5 }).Select(v => v.Name == "y" ? Misjudge(v, task, declared) : v)],
            Inputs = sample.Inputs with { Bags = new BagInput { Dimension = Features } },
            Task = task switch
            {
                "classes" => new MulticlassTask("y", ["a", "b", "c"]),
                "survival" => new SurvivalTask("y", "event"),
                "number" => new RegressionTask("y"),
                _ => sample.Task,
            },
            Split = new CrossValidation(),
            Analyses = new AnalysesSpec
            {
                Version = AnalysesSpec.NewestVersion,
                CountOutliers = task == "number" ? true : null,
                MeasureScale = task is "number" or "survival" ? true : null,
            },
            Privacy = new PrivacySpec { Epsilon = epsilon },
        });
    }

    public static string[] Tasks { get; } = ["binary", "classes", "survival", "number"];

    public StudyProtocol Protocol { get; }

    public PrivateTraining Method => (PrivateTraining)Protocol.Plan.Methods[0];

    /// <summary>Gets the standard deviation of the true linear predictor.</summary>
    public double Strength { get; init; } = 1.5;

    /// <summary>Gets the size of the features.</summary>
    public double Unit { get; init; } = 1;

    public List<FitPatient> Draw(int patients, bool isHeldOut = false) =>
        [.. Enumerable.Range(0, patients).Select(_ => DrawPatient() with { IsHeldOut = isHeldOut })];

    /// <summary>Takes the rounds of the report, with the patients at one hospital of their group and the noise of all.</summary>
    public GroupEstimates Report(float[] state, List<FitPatient> patients)
    {
        var group = patients[0].IsHeldOut ? PatientGroup.External : PatientGroup.Development;
        var sites = Protocol.Plan.Groups.ListSites(group);
        var plan = Method.Tally!;
        var tallied =
            new TalliedPatients(new ScoredPatients([], [])) { Standardised = ReportPatient.Score(Method.Schedule, state, patients) };
        var totals = ImmutableArray<TallyTotal>.Empty;
        for (var round = 0; round < plan.Rounds; round++)
        {
            var attempt = new AttemptOrder(1, sites.Length, [], KeepsState: false) { Tally = totals };
            var sums = new double[plan.Format.Count];
            foreach (var site in sites)
            {
                // Only a new secret gives each report noise of its own.
                var secret = SHA256.HashData(BitConverter.GetBytes(random.NextUInt64()));
                var draws = new Blur(new DrawSource(site.Value, secret), site, 1, []);
                Vectors.AddMultiple(1, Vectors.Widen(plan.Sum(round, site == sites[0] ? tallied : null, attempt, draws, "", group)), sums);
            }

            totals = totals.AddRange(plan.Read(round, sums));
        }

        var tally = new StudyTally(totals, sites.Length, [new(sites[0], 0)]);
        return (tally with { Further = [new(group, tally.Summed, tally.Hospitals)] }).ListFigures(Protocol).Last();
    }

    private static Variable Misjudge(Variable outcome, string task, double factor) =>
        task == "survival" ? outcome with { Typical = factor } : outcome with { Spread = factor * outcome.Spread };

    private FitPatient DrawPatient()
    {
        double[] values = [.. Enumerable.Range(0, Features + 1).Select(_ => random.NextGaussian())];
        float[] row = [.. values[..Features].Select(value => (float)(Unit * (value + 2))), (float)values[^1]];
        var risk = Strength * (values[0] - values[1] + values[^1]) / Math.Sqrt(3);
        var blurred = risk + (1.7 * random.NextGaussian());
        var eventTime = -2 * Math.Log(1 - random.NextDouble()) / Math.Exp(risk / 2);
        var followUp = 4 * random.NextDouble();
        return Protocol.Task switch
        {
            MulticlassTask => new FitPatient(row, Math.Clamp(Math.Floor((blurred / 2) + 1.5), 0, 2), 0),
            SurvivalTask => new FitPatient(row, eventTime < followUp ? 1 : 0, Math.Min(eventTime, followUp)),
            RegressionTask => new FitPatient(row, 1.3 + (blurred / 1.5), 0),
            _ => new FitPatient(row, blurred > 1 ? 1 : 0, 0),
        };
    }
}
