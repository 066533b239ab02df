using Lamella.Evidence;

namespace Lamella.Testing;

/// <summary>What the slides of made-up patients show.</summary>
internal enum MadeUpSlides
{
    /// <summary>A risk that the clinical data lack.</summary>
    OwnRisk,

    /// <summary>Only the clinical risk, more precisely than a clinical model can learn it.</summary>
    ClinicalRisk,

    /// <summary>Only the hospital, whose patients have their own risk.</summary>
    Hospital,
}

/// <summary>A study with a private network and a secret test set, and patients with six clinical numbers and a few tiles.</summary>
internal sealed class MadeUpNetworkStudy
{
    private const int Features = 24, Tiles = 6, Variables = 6, Hospitals = 4;

    /// <summary>The standard deviation of the clinical part of the risk, in logits.</summary>
    private const double ClinicalStrength = 1;

    private RandomStream random;

    /// <param name="task">One of <see cref="MadeUpPrivateStudy.Tasks"/>.</param>
    public MadeUpNetworkStudy(string task, ulong seed, double epsilon = PrivacySpec.UsualEpsilon)
    {
        random = new RandomStream(seed, task, "network patients", 0);
        var sample = SampleStudy.Of("private", Enumerable.Range(0, Hospitals).Select(number => new SiteId($"h{number}")), 2, Variables);
        var size = new Variable { Name = "y", Type = VariableType.Number, Typical = 1.3, Spread = 1.3, KnownAt = KnownAt.Later };
        var numbers = sample.Dictionary.Remove(SampleStudy.Outcome).Select(variable => variable with { Typical = 0, Spread = 1 });
        Protocol = Protocols.GuaranteeSettings.Apply(Protocols.DefaultSettings.Apply(Protocols.GuaranteeSettings.AsNetwork(sample with
        {
            Dictionary = [.. numbers, size],
            Inputs = sample.Inputs with { Bags = new BagInput { Dimension = Features } },
            Task = task switch
            {
                "classes" => new MulticlassTask("y", ["a", "b", "c"]),
                "survival" => new SurvivalTask("y", "event"),
                "number" => new RegressionTask("y"),
                _ => sample.Task,
            },
            Split = new CrossValidation(),
            Privacy = new PrivacySpec { Epsilon = epsilon },
        })));
    }

    public StudyProtocol Protocol { get; }

    public PrivateTraining Method => (PrivateTraining)Protocol.Plan.Methods[0];

    public MadeUpSlides Slides { get; init; }

    /// <summary>Gets the standard deviation of the risk that slides or hospitals add, in logits.</summary>
    public double Strength { get; init; } = 1;

    /// <summary>Draws patients. Each is at the hospital that her place gives, in turn.</summary>
    public List<FitPatient> Draw(int patients, bool isHeldOut = false) =>
        [.. Enumerable.Range(0, patients).Select(place => DrawPatient(place % Hospitals) with { IsHeldOut = isHeldOut })];

    /// <summary>Takes the rounds of the report, with the noise of all hospitals.</summary>
    public IEvaluator Report(float[] state, List<FitPatient> training, List<FitPatient> heldOut)
    {
        var plan = Method.Tally!;
        var groups = new Dictionary<PatientGroup, List<ReportPatient>>
        {
            [PatientGroup.Development] = ReportPatient.Score(Method.Schedule, state, training),
            [PatientGroup.TestSet] = ReportPatient.Score(Method.Schedule, state, heldOut),
        };
        var totals = ImmutableArray<TallyTotal>.Empty;
        for (var round = 0; round < plan.Rounds; round++)
        {
            var attempt = new AttemptOrder(1, Hospitals, [], KeepsState: false) { Tally = totals };
            var sums = new double[plan.Format.Count];
            foreach (var (hospital, site) in Protocol.MainSites.Index())
            {
                // Only a new secret gives each report noise of its own.
                var draws = new Blur(new DrawSource(site.Value, SHA256.HashData(BitConverter.GetBytes(random.NextUInt64()))), site, 1, []);
                foreach (var (group, patients) in groups)
                {
                    var own = patients.Where((_, place) => place % Hospitals == hospital).Select(one => one with { Hospital = hospital });
                    var tallied = new TalliedPatients(new ScoredPatients([], [])) { Standardised = [.. own] };
                    Vectors.AddMultiple(1, Vectors.Widen(plan.Sum(round, tallied, attempt, draws, "", group)), sums);
                }
            }

            totals = totals.AddRange(plan.Read(round, sums));
        }

        ImmutableArray<TalliedHospital> members = [.. Protocol.MainSites.Select(site => new TalliedHospital(site, 0))];
        var tally = new StudyTally(totals, Hospitals, members) { Further = [new(PatientGroup.TestSet, Hospitals, members)] };
        return tally.Evaluate(Protocol)[1];
    }

    private FitPatient DrawPatient(int hospital)
    {
        float[] row = [.. Enumerable.Range(0, Variables).Select(_ => (float)random.NextGaussian())];
        var clinical = (row[0] - row[1] + row[2] + (0.5 * row[3])) / Math.Sqrt(3.25);
        var further = Slides == MadeUpSlides.Hospital ? (2 * (hospital % 2)) - 1 : random.NextGaussian();
        var risk = (ClinicalStrength * clinical) + (Slides == MadeUpSlides.ClinicalRisk ? 0 : Strength * further);
        var shown = Slides == MadeUpSlides.ClinicalRisk ? clinical : further;

        // Each patient has a look of her own, and the first three features show what the slides know.
        double[] look = [.. Enumerable.Range(0, Features).Select(feature => 1 + (feature < 3 ? shown : 0.7 * random.NextGaussian()))];
        float[] tiles = [.. Enumerable.Range(0, Tiles * Features).Select(i => (float)(look[i % Features] + random.NextGaussian()))];
        return DrawOutcome(row, risk) with { Tiles = new UnitTiles(Tiles, Features, Read) };

        void Read(ReadOnlySpan<int> rows, Span<float> destination)
        {
            for (var i = 0; i < rows.Length; i++)
                tiles.AsSpan(rows[i] * Features, Features).CopyTo(destination[(i * Features)..]);
        }
    }

    private FitPatient DrawOutcome(float[] row, double risk)
    {
        var chance = random.NextDouble();
        var blurred = risk + Math.Log(chance / (1 - chance));
        var eventTime = -3 * Math.Log(1 - chance) / Math.Exp(0.7 * risk);
        var followUp = 4 * random.NextDouble();
        return Protocol.Task switch
        {
            MulticlassTask => new FitPatient(row, Math.Clamp(Math.Floor((blurred / 2) + 1.5), 0, 2), 0),
            SurvivalTask => new FitPatient(row, eventTime < followUp ? 1 : 0, Math.Min(eventTime, followUp)),
            RegressionTask => new FitPatient(row, 1.3 + ((risk + (1.5 * random.NextGaussian())) / 1.5), 0),
            _ => new FitPatient(row, blurred > 1 ? 1 : 0, 0),
        };
    }
}
