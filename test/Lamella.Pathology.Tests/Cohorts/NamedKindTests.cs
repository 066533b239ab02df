namespace Lamella.Pathology.Tests;

/// <summary>Each name starts with its patient's letter. No column states a specimen or a stain.</summary>
public sealed class NamedKindTests : SlideCohortTests
{
    [Theory]
    [InlineData("a_HE a_HER2_IHC b_HE", "a_HE b_HE")]
    [InlineData("a_HE a_SOX10 b_H&E c_HE d_SOX10", "a_HE b_H&E c_HE")]
    [InlineData("a_1 a_Ki-67 b_1", "a_1 b_1")]
    [InlineData("a_biopsy a_resection b_biopsy c_biopsy d_mastectomy", "a_biopsy b_biopsy c_biopsy")]
    [InlineData("a_pre a_post b_pre", "a_pre b_pre")]
    [InlineData("a_resection a_normal b_resection b_resection_frozen", "a_resection b_resection")]
    [InlineData("a_T a_N b_T1", "a_T b_T1")]
    [InlineData("a_TCGA-ZZ-0001-01Z-00-DX1 a_TCGA-ZZ-0001-11A-01-TS1 a_TCGA-ZZ-0001-01A-01-BS1", "a_TCGA-ZZ-0001-01Z-00-DX1")]
    public void Other_stains_and_specimens_stay_out(string names, string used)
    {
        WriteSlides(names);

        Assert.Equal(used, Used(Read()));
        Assert.Empty(Read().SlideDoubts);
    }

    [Theory]
    [InlineData("a_CD8_1 a_CD8_2 b_CD8")]
    [InlineData("HER2_a_1 HER2_a_2 HER2_b_HE")]
    [InlineData("a_B2 a_HE a_HE_4 a_rescan b_1")]
    [InlineData("a_resection_1 a_resection_2 b_biopsy")]
    [InlineData("a_L a_M a_N a_T")]
    [InlineData("a_TCGA-ZZ-0001-11A-01-BS1 a_TCGA-ZZ-0001-11A-01-TS1 b_TCGA-ZZ-0002-11A-01-TS1")]
    public void Slides_of_one_kind_all_stay(string names)
    {
        WriteSlides(names);

        Assert.Equal(names, Used(Read()));
        Assert.Empty(Read().SlideDoubts);
    }

    [Theory]
    [InlineData("a_CD3 a_CD8", "different stains")]
    [InlineData("a_biopsy a_resection b_resection c_resection", "3 of 4 slides are resections")]
    [InlineData("a_TCGA-ZZ-0001-01A-01-TS1 b_TCGA-ZZ-0002-11A-01-TS1", "1 of 2 slides are normal tissue")]
    public void An_unclear_mixture_stops(string names, string words)
    {
        WriteSlides(names);

        Assert.Contains(words, Assert.Single(Read().SlideDoubts, doubt => doubt.IsStop).Words);
    }

    [Fact]
    public void A_study_of_a_marker_takes_its_slides()
    {
        WriteSlides("a_HE a_CD8 a_CD3 b_CD-8");
        Protocol = Protocol with { Stain = "CD8" };

        Assert.Equal("a_CD8 b_CD-8", Used(Read()));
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
    public void With_differential_privacy_only_her_own_names_leave_out_a_patients_slide()
    {
        WriteSlides("a_HE a_SOX10 b_HE c_HE d_SOX10");
        var problems = new CohortProblems(null);
        var joined = new JoinedTables(Folder, Map, problems, [], isolatesPatients: true);
        var selection = new SlideSelection(Protocol, Map, joined, new ListedSlides(Folder, Map, joined).Slides);

        var doubts = selection.Narrow(joined.Patients, readsValues: true, problems);

        Assert.Equal("a_SOX10", Assert.Single(selection.Slides, slide => !slide.IsUsed).Slide);
        Assert.Contains("1 slide that may be unwanted", Assert.Single(doubts, doubt => doubt.IsStop).Words);
    }

    private void WriteSlides(string names)
    {
        var rows = names.Split(' ').Select(name => $"{name.Replace("HER2_", "")[0]},{name},yes");
        Write("patients.csv", string.Join('\n', rows.Prepend("id,slide,relapse")));
        WriteBags(names.Split(' '));
    }
}
