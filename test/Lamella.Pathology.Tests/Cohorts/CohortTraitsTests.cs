namespace Lamella.Pathology.Tests;

public sealed class CohortTraitsTests : ExtractionTests
{
    private const string Outline = """
        {"type": "Feature", "properties": {},
         "geometry": {"type": "Polygon", "coordinates": [[[0, 0], [900, 0], [900, 900], [0, 900], [0, 0]]]}}
        """;

    public CohortTraitsTests()
    {
        Contract = new ExtractionContract { LeaveOut = ExtractionContract.UsualDefects };
        new SlideZoo(Slides).Good();
        new SlideZoo(Slides).WithoutResolution();
        DurableFile.ReplaceText(PathOf("drawn", "good.geojson"), Outline);
    }

    [Fact]
    public void A_store_tells_outlines_scanners_and_blur_also_if_an_earlier_release_made_it()
    {
        ExtractOutlined(labels: null);
        Assert.Equal([1, 0], Measure(SlideTrait.Outlines));
        Assert.Equal([1, 0], Measure(SlideTrait.Scanner));

        Change(row => row.Measures with { IsOutlined = null, BadTiles = new(Blur: row.TilesInBag, 0, 0, LeftOut: row.TilesInBag) });

        Assert.Equal([1, 0], Measure(SlideTrait.Outlines));
        Assert.Equal([0.5f, 0.5f], Measure(SlideTrait.Blur));
    }

    [Fact]
    public void Earlier_outlines_beside_labels_are_unknown_until_the_extraction_is_repeated()
    {
        ExtractOutlined("Tumor");
        Change(row => row.Measures with { IsOutlined = null });
        Assert.Equal(2, ReadTraits().UnknownOutlineCount);

        Assert.Equal(0, ExtractOutlined("Tumor").Tiles);

        Assert.Equal([1, 0], Measure(SlideTrait.Outlines));
    }

    private ExtractionSummary ExtractOutlined(string? labels) =>
        Extract(job => job with { RegionFolder = PathOf("drawn"), MicronsPerPixel = 0.46, TruthClass = labels });

    private void Change(Func<SlideRecord, SlideMeasures> measure)
    {
        using var store = SlideStore.OpenForWriting(Store, Contract);
        foreach (var row in store.Catalogue.Slides())
            store.Catalogue.Save(row with { Measures = measure(row) });
    }

    private float[] Measure(SlideTrait trait) => ReadTraits().Measure().Columns.First(column => column.Trait == trait).Values;

    private CohortTraits ReadTraits()
    {
        var names = Catalogue().Select(row => row.Slide).ToList();
        return new CohortTraits(new Cohort(new SiteId("north"), [.. names.Select(name => new CohortPatient(name, [], 0))], [], [])
        {
            Drawn = [],
            DrawnTests = [],
            Summed = [],
            Slides = [.. names.Select(name => new StudySlide(name, name, Path.Combine(Store, "bags", name + ".h5"), new()))],
        });
    }
}
