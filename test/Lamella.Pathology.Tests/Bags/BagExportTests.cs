using System.IO.Compression;

namespace Lamella.Pathology.Tests;

public sealed class BagExportTests : ExtractionTests
{
    [Theory]
    [InlineData(BagLayout.Clam, "h5_files")]
    [InlineData(BagLayout.Trident, "")]
    [InlineData(BagLayout.Stamp, "")]
    internal void Bags_come_back_with_the_same_features_and_places(BagLayout layout, string folder)
    {
        new SlideZoo(Slides).Good();
        Extract();
        var own = Bag("good.tif");
        using (var store = SlideStore.OpenForReading(Store))
            Assert.Equal(1, BagExport.Run(store, layout, PathOf("out")));

        var file = Path.Combine(PathOf("out"), folder, Row("good.tif").Slide + ".h5");
        var bag = BagFile.Read(file, new BagReadOptions
        {
            Declared = own.Contract with { Declared = true },
            LevelZeroMicronsPerPixel = Row("good.tif").Measures.MicronsPerPixel!.Value,
        });

        Assert.Equal(layout, BagFile.ReadHeader(file).Layout);
        Assert.Equal(own.Features.ToArray(), bag.Features.ToArray());
        Assert.Equal(own.Coordinates, bag.Coordinates);
    }

    [Fact]
    public void Places_in_micrometres_follow_both_sides_of_a_pixel()
    {
        var page = Scenes.Tissue with { Width = 2 * Scenes.Side, Value = (x, y, colour) => Scenes.Tissue.Value(x / 2, y, colour) };
        TiffWriter.WriteOme(SlideOf("a.tif"), TiffWriter.Describe("", page, "PhysicalSizeX='0.25' PhysicalSizeY='0.5'"), page);
        Extract();
        using (var store = SlideStore.OpenForReading(Store))
            BagExport.Run(store, BagLayout.Stamp, PathOf("out"));

        var bag = BagFile.Read(Assert.Single(Directory.GetFiles(PathOf("out"))),
            new BagReadOptions { Declared = Bag("a.tif").Contract, LevelZeroMicronsPerPixel = 1 });

        Assert.Equal([112, 224], bag.Coordinates!.Distinct().Order());
    }

    [Fact]
    public void A_tensor_of_PyTorch_has_the_numbers_in_their_order()
    {
        using var stream = new MemoryStream();
        TorchTensor.Write(stream, [1, 2, 3, 4, 5, 6], 3);

        using var archive = new ZipArchive(stream);
        using var data = archive.GetEntry("archive/data/0")!.Open();
        var bytes = new byte[24];
        data.ReadExactly(bytes);
        Assert.Equal([1f, 2, 3, 4, 5, 6], Enumerable.Range(0, 6).Select(i => BitConverter.ToSingle(bytes, 4 * i)));
    }
}
