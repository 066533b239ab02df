namespace Lamella.Pathology.Tests;

public sealed class CorrectionTests : OutlinedSlideTests
{
    private string Table => File.ReadAllText(Path.Combine(Store, SlideStoreFolder.SlidesName));

    [Fact]
    public void An_exclusion_outlasts_an_extraction_and_undoing_it_restores_the_store()
    {
        Prepare("a.tif", "b.tif");
        var before = Table;

        Correct("a.tif", CorrectionKind.Exclude);
        Assert.Equal(0, Extract().Made);
        Assert.Equal([Row("b.tif").Slide], DelimitedTable.Read(Store, new TableMap("slides.csv", "patient")).DistinctCells("slide"));

        Correct("a.tif", CorrectionKind.Include);
        Assert.Equal(before, Table);
        Assert.Equal(16, Bag("a.tif").Count);
    }

    [Fact]
    public void Outlines_change_only_their_slide_and_follow_its_renaming()
    {
        Prepare("a.scn", "b.tif");
        var whole = Row("a.scn").BagSha256;
        Paint("new.tif", glass: 250);

        Correct("a.scn", CorrectionKind.UploadOutlines, Strip("Ignore*", 224, 896));
        Assert.True(new StoredCorrections(Store).IsPending(Row("a.scn")));
        Assert.Equal(4, ExtractOnly("a.scn").Tiles);
        Assert.False(new StoredCorrections(Store).IsPending(Row("a.scn")));
        Assert.Equal([("patient-0", 4), ("patient-1", 16)], Catalogue().Select(row => (row.Patient, row.TilesInBag)));

        Correct("a.scn", CorrectionKind.RemoveOutlines);
        ExtractOnly("a.scn");
        Assert.Equal(whole, Row("a.scn").BagSha256);

        Correct("b.tif", CorrectionKind.UploadOutlines, Strip("Region*", 224, 672));
        File.Move(SlideOf("b.tif"), SlideOf("c.tif"));
        Assert.ThrowsCode(ErrorCodes.FileMissing, () => ExtractOnly("b.tif"), "moved or changed");
        Extract();
        Assert.Equal(8, Row("c.tif").TilesInBag);
    }

    [Fact]
    public void A_bad_upload_is_explained_and_leaves_the_earlier_outlines()
    {
        Contract = new() { Outlines = ["Tumor"] };
        Prepare("a.tif");
        Correct("a.tif", CorrectionKind.UploadOutlines, Strip("Tumor", 224, 448));
        ExtractOnly("a.tif");

        (string File, string Fault)[] uploads =
        [
            ("", "region file"), ("PK damaged", "damaged"), ("[]", "no closed outline"), (Strip("Stroma", 0, 448), "No outline has"),
            (Strip("Tumor", 5000, 6000), "outside the slide"), (Strip("Ignore*", 0, 448), "no outline of Tumor"),
        ];
        foreach (var (file, fault) in uploads)
            Assert.ThrowsCode(ErrorCodes.RegionsInvalid, () => Correct("a.tif", CorrectionKind.UploadOutlines, file), fault);

        Assert.Equal(1, Extract().Kept);
        Assert.Equal(4, Row("a.tif").TilesInBag);
    }

    [Fact]
    public void Doubts_about_tissue_come_first()
    {
        static SlideRecord Slide(string name, double pen, params Finding[] findings) =>
            new() { File = name, Slide = name, Measures = new() { PenShare = pen }, Findings = findings };

        SlideRecord[] slides =
        [
            Slide("a", 0, new Finding(FindingCodes.NoPyramid, SlideVerdict.Warning, "")), Slide("b", 0.04),
            Slide("c", 0, new Finding(FindingCodes.OutOfFocus, SlideVerdict.Warning, "")),
            Slide("d", 0, new Finding(FindingCodes.NoTissue, SlideVerdict.Refused, "")),
        ];
        Assert.Equal("dcba", string.Concat(DoubtOrder.Sort(slides).Select(slide => slide.Slide)));
    }

    private void Prepare(params string[] files)
    {
        foreach (var (number, file) in files.Index())
            Paint(file, glass: (byte)(240 + number));
        File.WriteAllLines(PathOf("table.csv"), files.Select((file, number) => $"patient-{number},{file}").Prepend("patient,slide"));
        Extract(job => job with { Patients = SlidePatients.Read(PathOf("table.csv"), "patient", "slide") });
    }

    private void Correct(string file, CorrectionKind kind, string outlines = "")
    {
        using var store = SlideStore.OpenForWriting(Store, Contract);
        new SlideCorrector(store).Save(new SlideCorrection(Row(file).Slide, kind) { Outlines = Encoding.UTF8.GetBytes(outlines) });
    }

    private ExtractionSummary ExtractOnly(string file)
    {
        using var encoder = new BuiltInEncoder(Contract.TileSize, Contract.MicronsPerPixel);
        using var store = SlideStore.OpenForWriting(Store, Contract);
        var job = new ExtractionJob { SlideFolder = Slides, Contract = Contract, Encoder = encoder };
        return SingleExtraction.Run(job, store, Row(file).Slide, scratch: null, CancellationToken.None);
    }
}
