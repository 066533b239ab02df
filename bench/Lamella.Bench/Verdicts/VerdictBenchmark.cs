namespace Lamella.Bench;

/// <summary>
/// How often the verdict errs: made-up studies in which the federated model is no better, and some in which it is
/// (<see cref="MadeUpHospitals"/>).
/// </summary>
/// <param name="studies">Studies of each size.</param>
internal sealed class VerdictBenchmark(int studies) : IBenchmark
{
    private const double MostErrors = 0.03, LeastFound = 0.75;

    public string Name => "verdicts";

    public string Summary => $"how often {studies:#,0} made-up studies without any effect say \"better\" or \"worse\", by size";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var rows = new List<BenchmarkRow>();
        foreach (var (hospitals, patients) in new[] { (2, 30), (2, 130), (3, 30), (3, 60), (3, 130), (6, 30), (6, 60), (6, 130) })
        {
            var found = Count(new MadeUpHospitals(hospitals, patients, HasGain: false));
            rows.Add(BenchmarkRow.AtMost($"{Name}/{hospitals} x {patients}/better", found.Better, "share", MostErrors));
            rows.Add(BenchmarkRow.AtMost($"{Name}/{hospitals} x {patients}/worse", found.Worse, "share", MostErrors));
            rows.Add(BenchmarkRow.Plain($"{Name}/{hospitals} x {patients}/coverage", found.Coverage, "share"));
        }

        var gain = Count(new MadeUpHospitals(6, 60, HasGain: true));
        rows.Add(BenchmarkRow.Plain($"{Name}/true gain, 6 x 60/difference", gain.Mean, "AUC"));
        rows.Add(new BenchmarkRow($"{Name}/true gain, 6 x 60/better", gain.Better, "share", null, null, LeastFound,
            gain.Better >= LeastFound));
        rows.AddRange(new[] { 3, 6, 10 }.Select(
            hospitals => BenchmarkRow.Plain($"{Name}/next hospital after {hospitals}/coverage", CoverageOfNext(hospitals), "share")));
        return rows;
    }

    /// <summary>
    /// Gets how often the prediction interval holds the true AUC of a further hospital. How much hospitals differ is drawn from the
    /// published distribution for each study.
    /// </summary>
    private double CoverageOfNext(int hospitals)
    {
        const double Mean = 0.78, Error = 0.05;
        var covered = 0;
        for (var study = 0; study < studies; study++)
        {
            var draw = new RandomStream((ulong)study, new SiteId("next"), "made-up", 0);
            var spread = Math.Exp(NextHospital.PriorMean + (NextHospital.PriorDeviation * draw.NextGaussian()));
            var told = new List<(double Value, double Variance)>();
            for (var hospital = 0; hospital < hospitals; hospital++)
                told.Add((Mean + (spread * draw.NextGaussian()) + (Error * draw.NextGaussian()), Error * Error));
            var next = NextHospital.Of(told);
            var truth = Mean + (spread * draw.NextGaussian());
            covered += next.Low <= truth && (truth <= next.High || next.High >= 1) ? 1 : 0;
        }

        return covered / (double)studies;
    }

    private (double Better, double Worse, double Coverage, double Mean) Count(MadeUpHospitals hospitals)
    {
        var results = new MeanDifference[studies];
        Parallel.For(0, studies, i => results[i] = hospitals.Run((ulong)i));
        double Share(Func<MeanDifference, bool> holds) => results.Count(holds) / (double)studies;
        return (Share(r => r.Decide(null) == VerdictKind.Better), Share(r => r.Decide(null) == VerdictKind.Worse),
            Share(r => r.Interval.Low <= 0 && r.Interval.High >= 0), results.Average(r => r.Mean));
    }
}
