using NetVips;
using static Lamella.Testing.TiffWriter;

namespace Lamella.Pathology.Tests;

/// <summary>Stores of an earlier release, made here by changing what this one stored.</summary>
public sealed class EarlierReadingsTests : ExtractionTests
{
    private const string Name = "a.ome.tif";

    [Theory]
    [InlineData("nothing", 0)]
    [InlineData("size", 1)]
    [InlineData("scale", 1)]
    [InlineData("colours", 1)]
    [InlineData("refusal", 1)]
    public void Only_a_misread_slide_is_encoded_again_and_only_once(string wrong, int made)
    {
        new SlideZoo(Slides).Good();
        WriteOme(SlideOf(Name), Describe("", Scenes.Tissue), Scenes.Tissue with { Smaller = [Scenes.Tissue.Halve()] });
        Extract();
        var (right, overview) = (Row(Name).BagSha256, Age(wrong));

        var summary = Extract();

        Assert.Equal((made, 2 - made, right), (summary.Made, summary.Kept, Row(Name).BagSha256));
        using (var picture = Image.NewFromBuffer(File.ReadAllBytes(overview)))
            Assert.InRange(picture.Avg(), 200, 240);
        File.Delete(overview);
        Assert.Equal(0, Extract().Made);
    }

    [Fact]
    public void A_plain_TIFF_whose_label_was_read_is_encoded_again()
    {
        Write(SlideOf(Name), "label", Scenes.Label, Scenes.Tissue with { Resolution = (20_000, 3) });
        Extract();
        Age("size");

        Assert.Equal(1, Extract().Made);
    }

    [Fact]
    public void The_thumbnail_of_a_label_is_deleted_although_the_slide_stays_refused()
    {
        WriteOme(SlideOf(Name), Describe("label", Scenes.Label) + Describe("", Scenes.Tissue, channels: 2), Scenes.Label,
            Scenes.Tissue.Channel(0), Scenes.Tissue.Channel(1));
        Extract();
        var overview = Age("refusal");

        Extract();

        Assert.False(File.Exists(overview));
    }

    /// <summary>Makes all rows those of an earlier release, which has misread one slide.</summary>
    /// <returns>That slide's thumbnail.</returns>
    private string Age(string wrong)
    {
        using var store = SlideStore.OpenForWriting(Store, Contract);
        foreach (var any in store.Catalogue.Slides())
            store.Catalogue.Save(any with { Measures = any.Measures with { ReaderVersion = null } });
        var row = store.Catalogue.Find(SlideOf(Name))! with { Format = "generic-tiff" };
        store.Catalogue.Save(wrong switch
        {
            "size" => row with { Width = 900 },
            "scale" => row with { Measures = row.Measures with { MicronsPerPixel = 0.25 } },
            "refusal" => row with
            {
                BagSha256 = "",
                Verdict = SlideVerdict.Refused,
                Findings = [new Finding(FindingCodes.OutOfFocus, SlideVerdict.Refused, "")],
            },
            _ => row,
        });
        if (wrong is "colours" or "refusal")
        {
            using var black = Image.Black(64, 64, bands: 3);
            File.WriteAllBytes(store.OverviewOf(row.Slide), black.JpegsaveBuffer());
        }

        return store.OverviewOf(row.Slide);
    }
}
