namespace Lamella.Bench;

/// <summary>Measures on real pictures how much pen and glass is taken for tissue, and how much tissue is lost.</summary>
internal sealed class ArtefactsBenchmark : IBenchmark
{
    public string Name => "artefacts";

    public string Summary => "pen and edges that are taken for tissue, and tissue that is lost, on real overviews and tiles";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var folder = Path.Combine(RealData.Folder, "overviews");
        if (!Directory.Exists(folder))
            return [BenchmarkRow.Plain($"{Name}/skipped without overviews in LAMELLA_DATA", null, "")];
        return [.. MeasureMasks(new OverviewMasks(folder)), .. MeasureTiles(new RealTiles(RealData.Folder, scratch))];
    }

    private IEnumerable<BenchmarkRow> MeasureMasks(OverviewMasks overviews)
    {
        var (pen, edges, lost) = overviews.Measure(picture => OverviewMasks.Find(picture, TissueMethod.Structure));
        yield return BenchmarkRow.AtMost($"{Name}/structure/pen taken", pen.Average(), "share", 0.03);
        yield return BenchmarkRow.AtMost($"{Name}/structure/edges taken", edges.Average(), "share", 0.1);
        yield return BenchmarkRow.AtMost($"{Name}/structure/tissue lost", lost.Average(), "share", 0.02);
        yield return BenchmarkRow.Plain($"{Name}/structure/most pen taken", pen.Max(), "share");
        yield return BenchmarkRow.Plain($"{Name}/structure/most tissue lost", lost.Max(), "share");
        yield return BenchmarkRow.AtMost($"{Name}/structure/refused for pen", overviews.CountRefusedForPen(), "slides", 0);

        (string Method, Func<RgbImage, bool[]> Find)[] baselines =
            [("adaptive", picture => OverviewMasks.Find(picture, TissueMethod.Adaptive)), ("threshold", OverviewMasks.FindSaturated)];
        foreach (var (method, find) in baselines)
        {
            var shares = overviews.Measure(find);
            yield return BenchmarkRow.Plain($"{Name}/{method}/pen taken", shares.Pen.Average(), "share");
            yield return BenchmarkRow.Plain($"{Name}/{method}/edges taken", shares.Edges.Average(), "share");
            yield return BenchmarkRow.Plain($"{Name}/{method}/tissue lost", shares.Lost.Average(), "share");
        }
    }

    private IEnumerable<BenchmarkRow> MeasureTiles(RealTiles tiles)
    {
        var classes = tiles.Compare().ToList();
        foreach (var (name, kept, dropped) in classes)
            yield return BenchmarkRow.AtMost($"{Name}/tiles dropped/{name}", dropped / (double)kept, $"share of {kept}", 0.1);

        double all = classes.Sum(one => one.Kept);
        yield return BenchmarkRow.AtMost($"{Name}/tiles dropped/all", classes.Sum(one => one.Dropped) / all, $"share of {all}", 0.01);
    }
}
