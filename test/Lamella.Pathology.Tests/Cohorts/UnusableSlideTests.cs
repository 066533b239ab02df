namespace Lamella.Pathology.Tests;

public sealed class UnusableSlideTests : SlideCohortTests
{
    public UnusableSlideTests()
    {
        Write("patients.csv", "id,slide,relapse\na,a1,yes\na,a2,yes\nb,b1,no\nc,c1,no");
        WriteBag("a2", TilesOf("a2").Select(tile => Array.ConvertAll(tile, _ => 0f)));
        Write("store/bags/b1.h5", "half a copy");
    }

    [Fact]
    public void Constant_and_damaged_bags_are_left_out_with_the_patients_who_have_no_other()
    {
        WriteBag("a1", TilesOf("a1"));
        WriteBag("c1", TilesOf("c1"));

        var cohort = Read();

        Assert.Equal("a1 c1", Used(cohort));
        Assert.Equal("a c", Ids(cohort));
        Assert.Equal(["a2", "b1"], cohort.Slides.Where(slide => slide.Use == SlideUse.Unusable).Select(slide => slide.Slide));
    }

    [Fact]
    public void A_study_that_has_begun_with_a_constant_bag_keeps_it()
    {
        WriteBag("a1", TilesOf("a1"));
        var cohort = Read();
        var earlier = cohort with { Slides = cohort.Slides.Replace(cohort.Slides[1], cohort.Slides[1].Mark(SlideUse.Used, "")) };
        var known = new KnownPatients { Begun = RosterWriter.Create([1], [(1, earlier)]) };

        var resumed = CohortReader.ReadWith(Protocol, cohort.Site, Map, Folder, 1, cohort.Site, known);

        Assert.Equal(["a1", "a2"], resumed.UsedSlides.Where(slide => slide.Patient == "a").Select(slide => slide.Slide));
        Assert.Contains("has begun with 1 slide", Assert.Single(resumed.SlideDoubts).Words);
    }

    [Fact]
    public void A_study_without_a_usable_bag_stops()
    {
        Write("store/bags/a1.h5", "");
        Write("store/bags/c1.h5", "");

        Assert.ThrowsCode(ErrorCodes.BagCorrupt, () => Read(), "No slide has usable features");
    }
}
