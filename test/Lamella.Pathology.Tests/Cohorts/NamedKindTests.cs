namespace Lamella.Pathology.Tests;

/// <summary>Each name starts with its patient's letter. No column states a specimen or a stain.</summary>
public sealed class NamedKindTests : SlideCohortTests
{
    private const string Diagnostic = "TCGA-ZZ-0001-01Z-00-DX1", Normal = "TCGA-ZZ-0001-11A-01-TS1", Frozen = "TCGA-ZZ-0001-01A-01-BS1";

    [Theory]
    [InlineData("a_HE a_HER2_IHC b_HE", "1 of 3 slides may be of another stain (HER2, IHC), such as 'a_HER2_IHC'", "a_HE b_HE")]
    [InlineData("a_HE a_SOX10 b_H&E c_HE d_SOX10", "and lose 1 patient", "a_HE b_H&E c_HE")]
    [InlineData("a_1 a_Ki-67 b_1", "(KI67)", "a_1 b_1")]
    [InlineData("a_CD3 a_CD8 b_CD3 b_CD8", "(CD8)", "a_CD3 b_CD3")]
    [InlineData("a_biopsy a_resection b_biopsy d_mastectomy", "resections (resection, mastectomy)", "a_biopsy b_biopsy")]
    [InlineData("a_pre a_post-treatment b_pre", "after the treatment", "a_pre b_pre")]
    [InlineData("a_resection a_normal b_resection b_resection_frozen2", "normal tissue", "a_resection b_resection")]
    [InlineData("a_T a_N b_T1", "normal tissue (N)", "a_T b_T1")]
    [InlineData($"a_{Frozen} b_{Normal}", "1 of 2 slides may be normal tissue", $"a_{Frozen}")]
    public void A_word_only_asks_and_the_printed_answer_settles_it(string names, string words, string chosen)
    {
        WriteSlides(names);
        var question = Assert.Single(Read().SlideDoubts);
        Assert.All(Read().Slides, slide => Assert.True(slide.IsUsed));
        Assert.Contains(words, $"{question.Words} {question.ByOption}");
        Assert.EndsWith($"--include {ShellWord.Quote(question.Criteria[0])}", question.ByOption);

        Map = Map with { SlideKinds = SlideChoice.Read([question.Criteria[0]]) };
        Assert.EndsWith(Map.SlideKinds!.ToYaml(), question.ByMap);
        Assert.Equal(chosen, Used(Read()));
        Assert.Empty(Read().SlideDoubts);
    }

    [Theory]
    [InlineData("", $"a_{Diagnostic}")]
    [InlineData("slide-kind=frozen", $"a_{Frozen}")]
    [InlineData("slide-kind=normal", $"a_{Normal}")]
    public void A_barcode_leaves_out_other_tissue_unless_that_is_chosen(string criterion, string used)
    {
        WriteSlides($"a_{Diagnostic} a_{Normal} a_{Frozen}");
        Map = Map with { SlideKinds = SlideChoice.Read([criterion]) };
        Assert.Equal(used, Used(Read()));
        Assert.Empty(Read().SlideDoubts);
    }

    [Theory]
    [InlineData($"slides/{Normal}.svs/features.h5", "normal frozen")]
    [InlineData($"{Normal}/{Diagnostic}.0b1c.svs", "tumour")]
    [InlineData("tcga_zz_0001_06a", "metastasis")]
    [InlineData("TCGA-ZZ-0001_11", "")]
    [InlineData("TCGA-ZZ-0001-1234", "")]
    public void A_barcode_is_read_wherever_it_stands(string path, string words) => Assert.Equal(words, SampleCodes.Read("H-17", path));

    [Theory]
    [InlineData("a_CD8_1 a_CD8_2 b_CD8")]
    [InlineData("HER2_a_1 HER2_a_2 HER2_b_HE")]
    [InlineData("a_B2 a_HE a_HE_4 a_rescan b_1")]
    [InlineData("a_resection_1 a_resection_2 b_biopsy")]
    [InlineData("a_TCGA-ER-0001-01Z-00-DX1 b_TCGA-HE-0002-01Z-00-DX1 c_TCGA-EE-0003-06Z-00-DX1")]
    [InlineData("a_L a_M a_N a_T")]
    [InlineData("a_TCGA-ZZ-0001-11A-01-BS1 a_TCGA-ZZ-0001-11A-01-TS1 b_TCGA-ZZ-0002-11A-01-TS1")]
    public void Slides_of_one_kind_all_stay(string names)
    {
        WriteSlides(names);

        Assert.Equal(names, Used(Read()));
        Assert.Empty(Read().SlideDoubts);
    }

    [Fact]
    public void A_study_of_a_marker_asks_about_the_other_stains()
    {
        WriteSlides("a_HE a_CD8 a_CD3 b_CD-8");
        Protocol = Protocol with { Stain = "CD8" };
        Map = Map with { SlideKinds = SlideChoice.Read([Assert.Single(Read().SlideDoubts).Criteria[0]]) };
        Assert.Equal("a_CD8 b_CD-8", Used(Read()));
    }

    [Fact]
    public void A_wanted_word_that_no_name_has_asks_and_leaves_nothing_out()
    {
        WriteSlides("a_1 b_1");
        Map = Map with { SlideKinds = new SlideChoice { Only = ["CD8"] } };
        Assert.Equal("a_1 b_1", Used(Read()));
        Assert.Contains("no name states that", Assert.Single(Read().SlideDoubts, doubt => doubt.IsStop).Words);
    }

    [Fact]
    public void A_study_that_has_begun_without_a_slide_stays_without_it()
    {
        WriteSlides("a_HE a_PAS a_LN b_HE");
        var roster = RosterWriter.Create(new byte[32], [(1, Read())]);
        RosterSlide AsBefore(RosterSlide slide) => slide.Name == roster.NameOf("a_PAS") ? slide with { Use = SlideUse.OtherStain }
            : slide.Name == roster.NameOf("a_LN") ? slide with { Use = SlideUse.NotSelected, Reason = "lymph nodes, by the name" } : slide;

        var (selection, doubts) = Select(isolatesPatients: false, roster with { Slides = [.. roster.Slides.Select(AsBefore)] });

        Assert.Equal(["a_HE", "b_HE"], selection.Slides.Where(slide => slide.IsUsed).Select(slide => slide.Slide));
        Assert.Empty(doubts);
    }

    [Fact]
    public void The_table_overrules_the_names()
    {
        Write("patients.csv", "id,slide,stain,specimen,relapse\na,a_HE,HE,core,yes\na,a_excision_PR,HE,excision,yes");
        WriteBags(["a_HE", "a_excision_PR"]);
        Protocol = Protocol with { Include = [new Criterion("specimen") { Codes = ["core", "excision"] }] };

        Assert.Equal("a_HE a_excision_PR", Used(Read()));
        Assert.Empty(Read().SlideDoubts);
    }

    [Fact]
    public void With_differential_privacy_only_her_own_barcodes_leave_out_a_patients_slide()
    {
        WriteSlides($"a_{Diagnostic} a_{Frozen} b_{Diagnostic} c_{Diagnostic} d_{Frozen}");

        var (selection, doubts) = Select(isolatesPatients: true, begun: null);

        Assert.Equal($"a_{Frozen}", Assert.Single(selection.Slides, slide => !slide.IsUsed).Slide);
        Assert.Contains("1 of 4 slides may be frozen", Assert.Single(doubts, doubt => doubt.IsStop).Words);
    }

    private (SlideSelection Selection, List<InventoryDoubt> Doubts) Select(bool isolatesPatients, Roster? begun)
    {
        var problems = new CohortProblems(null);
        var joined = new JoinedTables(Folder, Map, problems, [], isolatesPatients);
        var selection = new SlideSelection(Protocol, Map, joined, new ListedSlides(Folder, Map, joined).Slides) { Begun = begun };
        return (selection, selection.Narrow(joined.Patients, readsValues: true, problems));
    }

    private void WriteSlides(string names)
    {
        var rows = names.Split(' ').Select(name => $"{name.Replace("HER2_", "")[0]},{name},yes");
        Write("patients.csv", string.Join('\n', rows.Prepend("id,slide,relapse")));
        WriteBags(names.Split(' '));
    }
}
