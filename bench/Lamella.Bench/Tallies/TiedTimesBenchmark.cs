namespace Lamella.Bench;

/// <summary>Measures by how much the C-index from totals differs from Harrell's, with times that are rounded up or not.</summary>
internal sealed class TiedTimesBenchmark(int studies) : IBenchmark
{
    private const int Hospitals = 3;

    private static readonly (string Name, int Months)[] Steps = [("whole years", 12), ("whole months", 1), ("untied", 0)];

    public string Name => "tied-times";

    public string Summary => "the error of the C-index between hospitals, with tied and untied times";

    /// <summary>Draws patients whose C-index is about 0.8, and who are followed for three to eight years.</summary>
    /// <param name="months">The step to which times are rounded up; 0 for none.</param>
    public static ScoredPatients Draw(int patients, int months, int seed)
    {
        var random = new RandomStream((ulong)seed, "tied-times", Purposes.Synthetic, 0);
        var (events, scores, times) = (new float[patients], new float[patients], new float[patients]);
        for (var i = 0; i < patients; i++)
        {
            scores[i] = (float)(1.3 * random.NextGaussian());
            var death = -48 * Math.Log(1 - random.NextDouble()) / Math.Exp(scores[i]);
            var lastContact = 36 + (60 * random.NextDouble());
            var time = Math.Min(death, lastContact);
            events[i] = death < lastContact ? 1 : 0;
            times[i] = (float)(months == 0 ? time : months * Math.Ceiling(time / months));
        }

        return new ScoredPatients(events, scores, 1, times);
    }

    /// <summary>Deals the patients to three hospitals, and takes their masked totals.</summary>
    public static GroupEstimates Tally(ScoredPatients patients, int seed)
    {
        var model = CreateProtocol() with { Analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion } };
        var rows = Enumerable.Range(0, patients.Count).GroupBy(row => row % Hospitals);
        var hospitals = rows.Select(own => patients.Take([.. own])).Select(own => new TalliedPatients(own)
        {
            Rows = [.. own.Outcome.Select(outcome => new double[] { outcome })],
        });
        return TallyTrial.Run(model, [.. hospitals], seed);
    }

    /// <summary>Takes the totals of a study with epsilon 8, in which the patients train.</summary>
    public static GroupEstimates TallyPrivately(ScoredPatients patients, int seed)
    {
        var model = GuaranteeSettings.Apply(CreateProtocol() with
        {
            Sites = [.. Enumerable.Range(0, Hospitals).Select(i => new SiteSpec(new SiteId($"h{i}"), SiteRole.Train))],
            Inputs = new InputSpec { Clinical = ["age"] },
            Analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion, MeasureScale = true },
            Privacy = new PrivacySpec { Epsilon = 8 },
        });
        var rows = Enumerable.Range(0, patients.Count).GroupBy(row => row % Hospitals);
        var hospitals = rows.Select(own => new TalliedPatients(new ScoredPatients([], [])) { Standardised = [.. own.Select(Describe)] });
        return TallyTrial.Run(model, [.. hospitals], seed);

        ReportPatient Describe(int row) => new(patients.Outcome[row], patients.Time[row], [patients.Scores[row] / 1.3], Clinical: []);
    }

    public IReadOnlyList<BenchmarkRow> Run(string scratch) =>
    [
        .. Measure("exact", size: 150, Tally),
        .. Measure("private", size: 600, TallyPrivately),
    ];

    private static StudyProtocol CreateProtocol() =>
        new SmallStudy(SmallStudy.Survival, size: 0, seed: 0).Protocol with { Inputs = new InputSpec() };

    private IEnumerable<BenchmarkRow> Measure(string totals, int size, Func<ScoredPatients, int, GroupEstimates> tally)
    {
        foreach (var (step, months) in Steps)
        {
            var errors = TallyTrial.Repeat(studies, seed => GetError(Draw(size, months, seed), seed));
            var name = $"{Name}/{totals}/{step}";
            yield return BenchmarkRow.AtMost($"{name}/bias", Math.Abs(errors.Average()), "C-index", 0.01);
            yield return BenchmarkRow.Plain($"{name}/error", errors.Select(Math.Abs).Order().ElementAt((int)(0.95 * studies)), "C-index");
        }

        double GetError(ScoredPatients patients, int seed) =>
            tally(patients, seed).Overall!.Value - ConcordanceIndex.Of(patients.Time, patients.Outcome, patients.Scores)!.Value;
    }
}
