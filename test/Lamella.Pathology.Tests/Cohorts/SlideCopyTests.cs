namespace Lamella.Pathology.Tests;

public sealed class SlideCopyTests : SlideCohortTests
{
    public SlideCopyTests()
    {
        Write("patients.csv", "id,slide,relapse\na,a1,yes\na,a2,yes\nb,b1,yes\nb,b2,yes\nc,c1,no\nd,d1,no");
        foreach (var slide in new[] { "a1", "a2", "b1", "b2", "c1", "d1" })
            WriteBag(slide, TilesOf(slide));
    }

    [Theory]
    [InlineData("a1", "a1 a2 b1 b2 c1 d1", "a b c d")]
    [InlineData("a2", "a1 b1 b2 c1 d1", "a b c d")]
    [InlineData("b2", "a1 a2 c1 d1", "a c d")]
    [InlineData("c1", "a2 b1 b2 d1", "a b d")]
    public void A_copy_counts_once_in_any_order_and_precision_and_not_at_all_with_another_outcome(string copy, string slides, string ids)
    {
        WriteBag(copy, Enumerable.Reverse(TilesOf("a1")).Select(tile => Array.ConvertAll(tile, value => (float)(Half)value)));

        Assert.Equal(slides, Used(Read()));
        Assert.Equal(ids, Ids(Read()));
    }

    [Fact]
    public void New_patients_with_the_same_features_both_lose_them()
    {
        WriteBag("d1", TilesOf("c1"));
        var table = PathOf("patients.csv");
        var map = new SiteMap { Tables = [new(table, "id")], Slides = new(table, "slide", "id"), Bags = PathOf("store", "bags") };

        Assert.Equal("a b", Ids(NewCohortReader.Read(Protocol, Site, map)));
    }

    [Fact]
    public void Bags_that_share_most_tiles_or_have_hardly_any_values_are_no_copies()
    {
        WriteBag("b1", [.. TilesOf("a1")[..^1], TilesOf("b1")[0]]);
        WriteBag("c1", [[0, 1, 0, 0, 2, 0, 1]]);
        WriteBag("d1", [[0, 1, 0, 0, 2, 0, 1]]);

        Assert.Equal("a1 a2 b1 b2 c1 d1", Used(Read()));
    }

    [Fact]
    public void A_withdrawal_under_the_second_id_removes_the_patient()
    {
        WriteBag("b1", TilesOf("a1"));
        Map = Map with { Without = ["b"] };

        Assert.Equal("c d", Ids(Read()));
    }

    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    public void A_withdrawal_before_the_study_leaves_the_patient_in_no_count_under_either_id(string id)
    {
        WriteBag("b1", TilesOf("a1"));
        var site = new SiteId("north");

        var cohort = CohortReader.ReadWith(Protocol, site, Map, Folder, seed: 1, site, new KnownPatients { Withdrawn = [id] });

        Assert.Equal(["c", "d"], cohort.Drawn.Union(cohort.DrawnTests).Order());
        Assert.Empty(cohort.Excluded);
    }

    [Fact]
    public void A_protocol_without_a_stain_keeps_its_patients_and_is_warned()
    {
        WriteBag("b1", TilesOf("a1"));
        Protocol = Protocol with { Stain = null };

        Assert.Equal("a b c d", Ids(Read()));
        Assert.Contains("stain: any", Assert.Single(new SharedSlides(Protocol, [Read()]).ListWarnings()));
    }

    [Fact]
    public void A_copy_at_another_hospital_is_an_error_that_names_both_patients()
    {
        var north = Read();
        WriteOtherPatients();

        var fault = Assert.Single(new SharedSlides(Protocol, [north, Read(site: "away")]).ListFaults()).Fault;

        Assert.Contains("y (c at north)", fault.Fault);
    }

    [Fact]
    public void A_validation_omits_a_training_slide_under_a_new_id()
    {
        var known = new KnownPatients { TrainedSlides = [.. RosterWriter.Create([1], [(1, Read())]).ListTrainedSlides(seed: 1)] };
        WriteOtherPatients();

        Assert.Equal("x", Ids(CohortReader.ReadWith(Protocol, new SiteId("away"), Map, Folder, 1, Site, known)));
    }

    private void WriteOtherPatients()
    {
        Write("patients.csv", "id,slide,relapse\nx,x1,yes\ny,y1,no");
        WriteBag("x1", TilesOf("x1"));
        WriteBag("y1", TilesOf("c1"));
    }
}
