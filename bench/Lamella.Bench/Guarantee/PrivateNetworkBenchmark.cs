using Row = System.Collections.Generic.OrderedDictionary<string, string>;

namespace Lamella.Bench;

/// <summary>What the guarantee costs the attention network, against the draft without noise on the same unseen patients.</summary>
internal sealed class PrivateNetworkBenchmark : IBenchmark
{
    private const int Draws = 10, Usual = 490, Small = 150;
    private const double MaxMeanLoss = 0.02, MaxLoss = 0.04, MinPlanted = 0.95, MaxSlope = 1.5;

    public string Name => "private-network";

    public string Summary => "the accuracy and calibration of the private network on TCGA, beside the draft without noise";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("tcga") is not { } source)
            return [];

        var rows = new List<BenchmarkRow>();
        foreach (var task in NetworkTask.Real.Append(NetworkTask.Planted).Concat(NetworkTask.Hard))
        {
            var folder = Path.Combine(scratch, task.Name);
            var patients = task.WriteBags(source, folder);
            foreach (var size in NetworkTask.Hard.Contains(task) ? [Usual] : new[] { Usual, Small })
                rows.AddRange(Measure(task, patients, size, folder));
        }

        foreach (var size in new[] { Usual, Small })
        {
            var loss = NetworkTask.Real.Average(task => rows.Single(row => row.Name == $"{Name}/{task.Name}/{size}/loss").Value);
            rows.Add(BenchmarkRow.Plain($"{Name}/all/{size}/loss", loss, "") with { Met = size == Small || loss <= MaxMeanLoss });
        }

        return rows;
    }

    private List<BenchmarkRow> Measure(NetworkTask task, List<Row> patients, int size, string folder)
    {
        List<int> draws = [.. Enumerable.Range(1, Draws)];
        var guarded = new LoadedDraft(task.Draft(patients, size, folder, $"private-{size}", "--epsilon", $"{PrivacySpec.UsualEpsilon}"));
        var found = AllCores.Select(draws, draw => guarded.TrainPrivately(size, draw));
        var mean = found.Average(figures => figures.Figure);
        var slopes = found.Select(figures => figures.Slope).Order().ToList();
        var slope = (slopes[(Draws - 1) / 2] + slopes[Draws / 2]) / 2;
        var name = $"{Name}/{task.Name}/{size}";
        var isPlanted = task == NetworkTask.Planted;
        List<BenchmarkRow> rows =
        [
            BenchmarkRow.Plain($"{name}/private", mean, "") with { Met = size == Small || !isPlanted || mean >= MinPlanted },
            BenchmarkRow.Plain($"{name}/worst draw", found.Min(figures => figures.Figure), ""),
            BenchmarkRow.Plain($"{name}/slope", slope, "median") with { Met = size == Small || slope is >= 1 / MaxSlope and <= MaxSlope },
        ];
        if (isPlanted)
            return rows;

        var exact = new LoadedDraft(task.Draft(patients, size, folder, $"exact-{size}"));
        var reference = AllCores.Select(draws, draw => exact.TrainExactly(size, draw)).Average();
        rows.Add(BenchmarkRow.Plain($"{name}/without noise", reference, ""));
        rows.Add(BenchmarkRow.Plain($"{name}/loss", reference - mean, "") with { Met = size == Small || reference - mean <= MaxLoss });
        return rows;
    }
}
