namespace Lamella.Pathology.Tests;

public sealed class SlideSelectionTests : SlideCohortTests
{
    private const string RowForEachSlide = """
        id,slide,specimen,relapse
        a,a1,excision,yes
        a,a2,Core,yes
        b,b1,core,no
        b,b2,core,no
        b,b3,,no
        c,c1,excision,no
        """;

    public SlideSelectionTests() => WriteBags(["a1", "a2", "a3", "b1", "b2", "b3", "c1"]);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Filter_and_criterion_select_the_same_slides_and_none_of_an_unknown_kind(bool isFilter)
    {
        Write("patients.csv", RowForEachSlide);
        Select(isFilter);

        Assert.Equal("a b", Ids(Read()));
        Assert.Equal("a2 b1 b2", Used(Read()));
        Assert.Contains(Read().Notes, note => note.StartsWith("2 slides are left out", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(false, "id,relapse\na,yes\nb,no\nc,no")]
    [InlineData(true, "id,relapse\na,yes\nb,no\nc,no")]
    [InlineData(false, "id,relapse,specimen\na,yes,core\nb,no,core\nc,no,core")]
    [InlineData(true, "id,relapse,specimen\na,yes,core\nb,no,core\nc,no,core")]
    public void A_separate_slide_table_selects_too_also_for_the_clinical_model(bool isFilter, string patients)
    {
        Write("patients.csv", patients);
        Write("glass.csv", RowForEachSlide);
        Map = Map with { Slides = Map.Slides! with { File = "glass.csv" } };
        Select(isFilter);

        Assert.Equal("a2 b1 b2", Used(Read()));
        Protocol = Protocol with { Inputs = new InputSpec() };
        Assert.Equal("a b", Ids(Read()));
    }

    [Fact]
    public void A_stores_pseudonyms_follow_the_rows_that_name_their_files()
    {
        Write("patients.csv", RowForEachSlide);
        UseStore("slide,patient,name\nx,a,a1.svs\ny,a,a2.svs\nz,b,b1.svs\nw,b,unlisted.svs");
        IncludeCores();

        Assert.Equal("y z", Used(Read()));
    }

    [Fact]
    public void A_store_without_names_is_refused_where_a_specimen_must_be_chosen()
    {
        Write("patients.csv", RowForEachSlide);
        UseStore("slide,patient\nx,a\ny,a\nz,b");
        Filter("specimen", "core");

        Assert.Contains("repeat the extraction", Assert.ThrowsCode(ErrorCodes.MapInvalid, () => Read(), "name no slides").Remedy);
    }

    [Fact]
    public void One_slide_must_meet_all_conditions()
    {
        Write("patients.csv", "id,slide,specimen,visit,relapse\na,a1,core,2,yes\na,a2,excision,1,yes\nb,b1,core,1,no\nb,b2,core,2,no");
        Filter("visit", "1");
        IncludeCores();

        Assert.Equal("b1", Used(Read()));
    }

    [Fact]
    public void A_value_that_is_stated_once_for_a_patient_keeps_all_slides_without_a_warning()
    {
        Write("patients.csv", "id,slide,centre,block,relapse\na,a1,north,1,yes\na,a2,,2,\nb,b1,north,1,no\nc,c1,south,1,no");
        Filter("centre", "north");

        Assert.Equal("a1 a2 b1", Used(Read()));
        Assert.DoesNotContain(Read().Notes, note => note.Contains("slide"));
    }

    [Fact]
    public void A_column_of_ticks_leaves_out_the_slides_without_one()
    {
        Write("patients.csv", "id,slide,best,relapse\na,a1,x,yes\na,a2,,yes\nb,b1,,no\nb,b2,X,no");
        Filter("best", "x");

        Assert.Equal("a1 b2", Used(Read()));
    }

    [Fact]
    public void A_likely_column_of_stains_asks_and_dates_are_not_quoted()
    {
        Write("patients.csv", "id,slide,kleuring,taken,relapse\na,a1,HE,2021-03-01,yes\na,a2,PAS,2021-03-01,yes\na,a3,HE,2021-09-02,yes");

        Assert.Equal("a1 a2 a3", Used(Read()));
        Assert.Contains("HE (2 slides), PAS (1 slide)", Read().SlideDoubts[0].Words);
        Assert.EndsWith("--include kleuring=HE", Read().SlideDoubts[0].ByOption);

        Filter("kleuring", "HE");
        Assert.Equal("a1 a3", Used(Read()));
        Assert.Matches("differ in 'taken'[^0-9]*$", Assert.Single(Read().SlideDoubts).Words);
    }

    [Fact]
    public void Columns_about_the_patient_raise_no_question()
    {
        string[] rows = ["a,a1,HE,ER,surgery,yes", "a,a1,HE,ER,after surgery,yes", "a,a2,HE,ER,surgery,yes", "a,a2,HE,ER,after surgery,yes",
            "b,b1,ER,PR,surgery,no", "b,b2,ER,PR,surgery,no", "c,c1,EE,HER2,surgery,no"];
        Write("patients.csv", string.Join('\n', rows.Prepend("id,slide,centre,receptor,treatment,relapse")));
        Assert.Equal("a1 a2 b1 b2 c1", Used(Read()));
        Assert.Empty(Read().SlideDoubts);
    }

    [Fact]
    public void Colours_only_ask_and_a_stores_codes_leave_out()
    {
        Write("patients.csv", "id,relapse\na,yes\nb,no");
        UseStore("slide,patient,name,stain,glass,coded_as\nx,a,1,H&E,,\ny,a,2,other,,\nz,b,3,H&E,,tumour\nw,b,4,H&E,,normal\n"
            + "u,b,5,H&E,TCGA-ZZ-0001-01A-01-TS1,");
        Assert.Equal("x y z", Used(Read()));

        Map = Map with { SlideKinds = SlideChoice.Read([Assert.Single(Read().SlideDoubts).Criteria[0]]) };
        Assert.Equal("x z", Used(Read()));
    }

    [Fact]
    public void A_criterion_keeps_the_row_that_has_only_the_outcome()
    {
        Write("patients.csv", "id,slide,specimen,relapse\na,,,yes\na,a1,core,\na,a2,excision,\nb,,,no\nb,b1,core,");
        IncludeCores();

        Assert.Equal("a1 b1", Used(Read()));
    }

    [Theory]
    [InlineData("H&E", "x z w u")]
    [InlineData("KI67", "y z w")]
    [InlineData("any", "x y z w u")]
    [InlineData(null, "x y z w u")]
    public void A_study_takes_its_stain_and_slides_that_state_none(string? stain, string expected)
    {
        // The colours of w and u look unusual, which leaves nothing out. The hospital's table says what u is.
        Write("patients.csv", "id,case,stain,relapse\na,H-1,,yes\nb,H-2,,no\nc,H-3,,no\nd,H-4,HE,yes");
        UseStore("slide,patient,name,stain\nx,a,H-1,H&E\ny,a,H-1,Ki-67\nz,b,H-2,\nw,c,H-3,other\nu,d,H-4,other");
        Protocol = Protocol with { Stain = stain };

        Assert.Equal(expected, Used(Read()));
        Assert.Equal(4, Read().Train.Length + Read().Excluded.Sum(group => group.Patients));
    }

    [Theory]
    [InlineData("specimen")]
    [InlineData("taken_by")]
    public void Joined_specimens_stop_with_the_filter_that_parts_them(string column)
    {
        Write("patients.csv", RowForEachSlide.Replace("specimen", column));

        var stop = Assert.Single(Read().SlideDoubts, doubt => doubt.IsStop);
        Assert.StartsWith("For 1 patient", stop.Words);
        Assert.EndsWith($"{column}: [Core]", stop.ByMap);
        Assert.EndsWith($"--include {column}=Core", stop.ByOption);
    }

    [Fact]
    public void New_patients_get_the_same_selection()
    {
        Write("patients.csv", RowForEachSlide);
        IncludeCores();

        var cohort = NewCohortReader.Read(Protocol, site: default, MapReader.WithFullPaths(Map, Folder));

        Assert.Equal(["a2", "b1", "b2"], cohort.UsedSlides.Select(slide => slide.Slide));
    }

    [Fact]
    public void A_store_without_stains_gets_a_warning_also_if_each_patient_has_one_slide()
    {
        Write("patients.csv", "id,relapse\na,yes\nb,no");
        UseStore("slide,patient\nx,a\ny,b");
        Assert.Contains("repeat the extraction", Assert.Single(Read().SlideDoubts).ByOption);
    }

    private void Select(bool isFilter)
    {
        if (isFilter)
            Filter("specimen", "core");
        else
            IncludeCores();
    }

    private void UseStore(string slides)
    {
        Write("store/slides.csv", slides);
        Map = SlideStoreFolder.In(Map, PathOf("store"));
    }
}
