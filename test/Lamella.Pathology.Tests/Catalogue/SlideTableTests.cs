namespace Lamella.Pathology.Tests;

/// <summary>Which DICOM slides of a folder a store offers to studies, and how it describes them.</summary>
public sealed class SlideTableTests : ExtractionTests
{
    private static readonly DicomGlass Glass = new("GLASS-11");

    private string Table => PathOf("table.csv");

    [Fact]
    public void The_table_describes_slides_and_a_store_without_descriptions_gets_them_without_encoding()
    {
        Write(1, 1, Glass with { Dyes = ["hematoxylin stain", "water soluble eosin stain"], Collection = "Biopsy" });
        Write(1, 2, new("GLASS-12") { Dyes = ["Ki-67", "hematoxylin stain"] });
        Write(2, 1, new("UNKNOWN") { Dyes = ["unknown"] });
        ArchiveSlides.WriteTable(Table, 1, "PAT-0001,glass-12", @"PAT-0002,ACC-0002\1-0.dcm");
        string[] expected =
            ["PAT-0001,ACC-0001,H&E,Biopsy,GLASS-11", "PAT-0001,glass-12,Ki-67,,GLASS-12", @"PAT-0002,ACC-0002\1-0.dcm,H&E,,"];
        Extract(WithTable);
        Extract();
        Assert.Equal(expected, ArchiveSlides.ReadTable(Store));

        using (var store = SlideStore.OpenForWriting(Store, Contract))
        {
            foreach (var row in store.Catalogue.Slides())
            {
                var measures = row.Measures with { Stain = StainVerdict.Other, PurpleShare = null };
                store.Catalogue.Save(row with { Description = null, Measures = measures });
            }
        }

        Assert.Equal(0, Extract(WithTable).Tiles);
        Assert.Equal(expected, ArchiveSlides.ReadTable(Store));
    }

    [Fact]
    public void The_table_says_what_the_codes_state_of_the_tissue()
    {
        Write(1, 1, Glass with { Modifier = "86049000", Medium = "311731000" });
        Write(1, 2, new("GLASS-12") { Modifier = "17621005", Medium = "433469005" });
        Write(1, 3, new("TCGA-ZZ-0001-06Z-00-DX1"));
        ArchiveSlides.WriteTable(Table, 1);

        Extract(WithTable);

        var table = DelimitedTable.Read(Store, new TableMap("slides.csv", "patient"));
        Assert.Equal(["metastasis", "normal frozen", "tumour"], table.DistinctCells(SlideTableFile.CodedColumn).Order());
    }

    [Fact]
    public void A_rescan_replaces_the_first_scan_which_keeps_its_bag_and_returns_if_the_rescan_is_excluded()
    {
        Write(1, 1, Glass);
        ArchiveSlides.WriteTable(Table, 1);
        Extract(WithTable);
        var firstBag = Assert.Single(ArchiveSlides.HashBags(Store));
        Write(1, 2, Glass with { Scanned = "20200102080000" });

        Extract(WithTable);

        Assert.Equal(["ACC-0001/2-0.dcm"], ListOffered());
        Assert.Contains(firstBag, ArchiveSlides.HashBags(Store));
        Assert.Contains(Scan(WithTable).Slides[0].Findings, finding => finding.Code == FindingCodes.Rescan);
        Assert.Single(CohortSnapshot.Of("all", "", default, Catalogue()).Slides);
        File.WriteAllText(PathOf("overrides.csv"), "slide,exclude\n2-0.dcm,yes\n");
        Extract(job => job with { Overrides = OverrideTable.Read(PathOf("overrides.csv")) });
        Assert.Equal(["ACC-0001/1-0.dcm"], ListOffered());
    }

    [Fact]
    public void Of_levels_in_two_series_the_finer_is_used_even_without_a_barcode()
    {
        var scan = new DicomGlass("") { FrameOfReference = "2.25.5" };
        Write(1, 1, scan with { Scanned = "20200102080000" });
        ArchiveSlides.Write(Slides, 1, series: 2, glass: scan with { Pixel = 0.00025 });
        ArchiveSlides.WriteTable(Table, 1);

        Extract(WithTable);

        Assert.Equal(["ACC-0001/2-0.dcm"], ListOffered());
    }

    [Theory]
    [InlineData("UNKNOWN", "H&E", 0)]
    [InlineData("000000", "H&E", 0)]
    [InlineData("ACC-0001", "H&E", 0)]
    [InlineData("SLIDE_1", "H&E", 0)]
    [InlineData("GLASS-11", "PAS", 0)]
    [InlineData("GLASS-11", "H&E", 9)]
    public void Placeholders_other_stains_and_other_areas_are_no_rescans(string barcode, string secondStain, double secondPlace)
    {
        var first = new DicomGlass(barcode) { FrameOfReference = "2.25.5" };
        Write(1, 1, first);
        Write(1, 2, first with { Dyes = [secondStain], X = secondPlace });
        Write(2, 1, new("SLIDE_1"));
        ArchiveSlides.WriteTable(Table, 2);

        Extract(WithTable);

        Assert.Equal(3, ListOffered().Count);
    }

    [Theory]
    [InlineData("pat", "ACC-0003", true, 2)]
    [InlineData("PAT-000", "2.25.100000000000000.3.1", true, 3)]
    [InlineData("STUDY-", "ACC-0003", false, 3)]
    public void Another_patients_id_counts_where_ids_usually_agree(string prefix, string thirdSlide, bool isFound, int offered)
    {
        for (var patient = 1; patient <= 3; patient++)
            Write(patient, 1, new(""));
        ArchiveSlides.WriteTable(Table, 0, $"{prefix}1,ACC-0001", $"{prefix}2,ACC-0002", $"{prefix}9,{thirdSlide}");

        Extract(WithTable);

        Assert.Equal([false, false, isFound], Catalogue().Select(row => row.Has(FindingCodes.OtherPatient)));
        Assert.Equal(offered, ListOffered().Count);
    }

    [Fact]
    public void The_links_of_a_table_are_its_first_two_columns_byte_for_byte()
    {
        var slide = new SlideRecord { File = "a,\n\"b\".tif", Slide = "s-1", Patient = "P,\"1", BagSha256 = "0" };
        SlideTableFile.Write(PathOf("slides.csv"), [slide, slide with { Slide = "s-2", Patient = "P2" }], hasEarlierContract: false);

        Assert.Equal("slide,patient\ns-1,\"P,\"\"1\"\ns-2,P2\n", SlideTableFile.ReadLinks(PathOf("slides.csv")));
    }

    private void Write(int patient, int series, DicomGlass glass) => ArchiveSlides.Write(Slides, patient, series, levels: 1, glass);

    private ExtractionJob WithTable(ExtractionJob job) => job with { Patients = SlidePatients.Read(Table) };

    private List<string> ListOffered()
    {
        var table = File.ReadAllText(Path.Combine(Store, "slides.csv"));
        return [.. Catalogue().Where(row => table.Contains(row.Slide)).Select(row => Path.GetRelativePath(Slides, row.File))];
    }
}
