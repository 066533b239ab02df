namespace Lamella.Protocols.Tests;

/// <summary>Each of 60 patients has two slides, in an even and an odd row.</summary>
public sealed class DraftSlideTests
{
    [Theory]
    [InlineData("material", "lobectomy", "core biopsy")]
    [InlineData("taken", "post-NACT", "pre-NACT")]
    [InlineData("Specimen_Type", "normal_tissue", "tumor_tissue")]
    [InlineData("preparation", "frozen", "FFPE")]
    [InlineData("visit", "1", "2")]
    [InlineData("collected", "2021-03-04", "2021-09-20")]
    [InlineData("stain", "PAS", "Giemsa")]
    [InlineData("specimen", "first biopsy", "second biopsy")]
    public void Slides_of_several_kinds_are_left_to_the_inventory(string column, string first, string second)
    {
        Assert.Null(Read(Draft(Table(Alternate(column, first, second)))).Include);
        Assert.True(SlideColumns.StatesKinds(column, [first, second]));
    }

    [Theory]
    [InlineData("block", "1", "2")]
    [InlineData("specimen", "A1", "B1")]
    [InlineData("scan_date", "2021-03-04", "2021-09-20")]
    [InlineData("quality", "normal", "blurred")]
    public void Harmless_differences_are_no_kinds(string column, string first, string second) =>
        Assert.False(SlideColumns.StatesKinds(column, [first, second]));

    [Fact]
    public void Spellings_of_one_stain_need_no_criterion() =>
        Assert.Null(Read(Draft(Table(Alternate("stain", "HE", "Hematoxylin & Eosin")))).Include);

    [Theory]
    [InlineData("H+E", "Ki-67", "H&E")]
    [InlineData("", "Ki-67", "H&E")]
    [InlineData("PD-L1", "PDL1", "PD-L1")]
    [InlineData("HER2", "Ki-67", "any")]
    public void A_draft_takes_the_routine_stain_if_there_is_any(string first, string second, string stain)
    {
        var draft = Draft(Table(Alternate("Staining", first, second)));

        Assert.Equal(stain, Read(draft).Stain);
        Assert.DoesNotContain("Staining", draft.Maps["site-1"]);
        Assert.DoesNotContain(draft.ColumnNotes, note => note.Contains("leaves out"));
    }

    [Theory]
    [InlineData("H&E", "h & e stain", true)]
    [InlineData("H&E", "HES", true)]
    [InlineData("H&E", "H\u00e4matoxylin-Eosin", true)]
    [InlineData("H&E", "unknown", true)]
    [InlineData("H&E", "hematoxylin", false)]
    [InlineData("H&E", "HER2", false)]
    [InlineData("H&E", "HE4", false)]
    [InlineData("H&E", "other", false)]
    [InlineData("PAS", "other", true)]
    [InlineData("any", "PAS", true)]
    public void Stains_match_in_their_usual_spellings(string wanted, string stated, bool matches) =>
        Assert.Equal(matches, Stains.Matches(wanted, stated));

    [Fact]
    public void Variables_scales_and_counts_rest_on_the_selected_rows()
    {
        var area = Column("area", i => $"{(i % 2 == 0 ? 10 : 900) + (i % 7)}");
        var stains = Column("stain", i => i < 20 ? "CD8" : "HE");
        var draft = Draft(Table(Alternate("specimen", "biopsy", "resection"), area, stains), "specimen=biopsy");

        var study = Read(draft);
        Assert.Equal(["area"], study.Inputs.Clinical);
        Assert.Equal(13, study.Dictionary.Single(v => v.Name == "area").Typical!.Value, 0.5);
        Assert.Equal(["biopsy", "resection"], study.Dictionary.Single(v => v.Name == "specimen").Codes);
        Assert.Equal(25, CountPositives(Table(Alternate("specimen", "biopsy", "resection"), area, stains)));
        Assert.Contains("That excludes 10 patients without such a slide.", draft.ColumnNotes);
        Assert.Single(study.Include!.Value);
    }

    [Fact]
    public void The_columns_of_a_store_select_slides_but_not_unasked()
    {
        var store = new DraftTable("slides.csv", [Column("slide", i => $"x{i}"), Column("patient", i => $"p{i / 2}"),
            Column("name", i => $"s{i}.svs"), Column("specimen", i => i % 2 == 0 && i < 80 ? "Biopsy" : "Excision")]);
        var table = Table(Alternate("timepoint", "early", "late")) with { Store = store, Slides = store.File };
        var patients = Table().WithRows([.. Enumerable.Range(0, 60).Select(i => 2 * i)]);
        patients = patients with { Columns = patients.Columns.RemoveAt(1), Store = store, Slides = store.File };

        Assert.Null(Read(Draft(patients)).Include);
        Assert.Equal(20, CountPositives(patients));
        Assert.DoesNotContain("specimen", Draft(table, "timepoint=early").Protocol);
    }

    /// <summary>Counts the positive patients for whom a draft of biopsies plans its study.</summary>
    private static long CountPositives(DraftTable table)
    {
        var options = new DraftOptions { Include = ["specimen=biopsy"], BagDimension = 8 };
        return TableBasis.Read(new DraftPlan(TableCleaner.Clean([table], options), options)).Hospitals[0].Outcomes[1];
    }

    private static DraftTable Table(params DraftColumn[] columns) => new("slides.csv",
        [Column("patient", i => $"p{i / 2}"), Column("slide_id", i => $"s{i}"), Column("pcr", i => $"{i / 2 % 2}"), .. columns])
    {
        Bags = "bags",
        BagNames = Column("", i => $"s{i}").Cells.ToHashSet(),
    };

    private static ProtocolDraft Draft(DraftTable table, params string[] include) =>
        PastedDraft.Write([table], new DraftOptions { BagDimension = 8, Include = include });

    private static DraftColumn Alternate(string name, string even, string odd) => Column(name, i => i % 2 == 0 ? even : odd);

    private static DraftColumn Column(string name, Func<int, string> cell) => new(name, [.. Enumerable.Range(0, 120).Select(cell)]);

    private static StudyProtocol Read(ProtocolDraft draft) =>
        ProtocolReader.Require(ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?"]), "the draft");
}
