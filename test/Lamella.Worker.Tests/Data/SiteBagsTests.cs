using Lamella.Protocols;

namespace Lamella.Worker.Tests;

public sealed class SiteBagsTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("lamella-bags-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Means_and_pooled_rows_serve_every_scale_without_the_file(bool isPooled)
    {
        var (file, map) = (Path.Combine(folder, "p.h5"), Path.Combine(folder, "map.yaml"));
        var contract = new FeatureContract { EncoderSha256 = "x", MicronsPerPixel = 1, TileSize = 1, Preprocessing = "x", Dimension = 1 };
        BagFile.Write(file, new FeatureBag("p", 2, new float[] { 4, 6 }, contract));
        File.WriteAllText(map, "tables: [{file: table.csv, patient: id}]\nbags: .");
        var nobody = new Cohort(default, [], [], []) { Drawn = [], DrawnTests = [], Summed = [] };
        var bags = SiteBags.Open(nobody, site: null, new SiteSource(MapReader.ReadOrThrow(map), map, folder),
            new BagInput { Dimension = 1, Pool = isPooled ? [TileStatistic.Mean] : null }, seed: 1);
        Assert.Equal(isPooled ? 25 : 26, bags.Sum(["p"]).SumOfSquares.Single());
        File.Delete(file);

        var first = bags.Of("p", new Standardiser([1], [2]));
        Assert.Equal(2, first.GetMean().Single());
        Assert.Equal(1, bags.Of("p", new Standardiser([1], [4])).GetMean().Single());
        Assert.Same(first, bags.Of("p", new Standardiser([1], [2])));
    }
}
