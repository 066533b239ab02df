using static Lamella.Testing.TiffWriter;

namespace Lamella.Pathology.Tests;

public sealed class DeletedSlideTests : ExtractionTests
{
    public DeletedSlideTests()
    {
        string[] names = ["P101", "P102", "P103"];
        foreach (var (index, name) in names.Index())
            Write(SlideOf($"{name}.tif"), "", Scenes.Paint(448 + (16 * index), 0, 448) with { Resolution = (20_000, 3) });
        File.WriteAllLines(PathOf("table.csv"), ["patient", .. names]);
    }

    [Fact]
    public void A_pilots_store_leaves_out_a_deleted_slide_until_it_is_back()
    {
        CountOffered(isPilot: true);

        File.Move(SlideOf("P102.tif"), PathOf("P102.tif"));
        Assert.Equal(2, CountOffered(isPilot: true));

        File.Move(PathOf("P102.tif"), SlideOf("P102.tif"));
        Assert.Equal(3, CountOffered(isPilot: true));
    }

    [Theory]
    [InlineData(true, "P101 P102")]
    [InlineData(false, "P101")]
    public void An_earlier_batch_and_a_hospitals_slides_stay(bool isPilot, string deleted)
    {
        CountOffered(isPilot);

        foreach (var name in deleted.Split(' '))
            File.Delete(SlideOf($"{name}.tif"));

        Assert.Equal(3, CountOffered(isPilot));
    }

    private int CountOffered(bool isPilot)
    {
        var patients = SlidePatients.Read(new TableMap(PathOf("table.csv"), "patient"), "", null);
        Extract(job => job with { Patients = patients, SkipsUnlinked = isPilot });
        return File.ReadLines(Path.Combine(Store, SlideStoreFolder.SlidesName)).Count() - 1;
    }
}
