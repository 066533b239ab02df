namespace Lamella.Pathology.Tests;

/// <summary>Odd names and links.</summary>
public sealed class SlidePathTests : ExtractionTests
{
    private string Elsewhere => Directory.CreateDirectory(PathOf("elsewhere")).FullName;

    [Fact]
    public void Spaces_accents_and_brackets_are_part_of_a_name()
    {
        var folder = Directory.CreateDirectory(SlideOf("été no 2 [1]")).FullName;
        new SlideZoo(folder).Good("lame [page=1] ß.tif");
        var plain = new PixelZoo(folder).Jpeg();
        File.Move(plain, Path.Combine(folder, "cœur [2].jpg"));

        var summary = Extract(job => job with { MicronsPerPixel = 0.5 });

        Assert.Equal((2, 0), (summary.Made, summary.Refused));
        Assert.Equal(["été no 2 [1]/cœur [2].jpg", "été no 2 [1]/lame [page=1] ß.tif"],
            Catalogue().Select(row => Path.GetRelativePath(Slides, row.File)).Order());
    }

    [Fact]
    public async Task A_link_to_a_pipe_is_not_opened_to_look_for_DICOM()
    {
        new SlideZoo(Slides).Good();
        Assert.Equal(0, ProgramRun.Of("mkfifo", [PathOf("pipe")]).Exit);
        File.CreateSymbolicLink(SlideOf("IM1"), PathOf("pipe"));

        var summary = await Task.Run(() => Extract()).WaitAsync(Eventually.Longest);

        Assert.Equal((1, 1), (summary.Made, summary.OtherFiles));
    }

    [Fact]
    public void A_loop_of_links_ends_where_it_began_and_a_link_to_a_slide_is_that_slide()
    {
        var target = new SlideZoo(Elsewhere).Good();
        Directory.CreateSymbolicLink(SlideOf("loop"), Slides);
        File.CreateSymbolicLink(SlideOf("a.tif"), target);
        File.CreateSymbolicLink(SlideOf("b.tif"), target);

        var summary = Extract();

        Assert.Equal(["a.tif", "b.tif"], Catalogue().Select(row => Path.GetRelativePath(Slides, row.File)));
        Assert.Equal(1, summary.Made);
        Assert.Equal(FindingCodes.Duplicate, Assert.Single(Row("b.tif").Findings).Code);
    }

    [Fact]
    public void Another_slide_behind_the_same_link_is_noticed()
    {
        var target = new SlideZoo(Elsewhere).Good();
        File.CreateSymbolicLink(SlideOf("a.tif"), target);
        Extract();
        var before = Row("a.tif");
        File.Move(new SlideZoo(Elsewhere).ThirdLevels(), target, overwrite: true);

        Assert.Equal(1, Extract().Made);
        Assert.NotEqual(before.Slide, Row("a.tif").Slide);
    }

    [Fact]
    public void A_link_to_a_missing_folder_is_unreachable_until_the_folder_is_back()
    {
        Directory.CreateSymbolicLink(SlideOf("2021"), PathOf("archive"));
        File.CreateSymbolicLink(SlideOf("notes.txt"), PathOf("notes.txt"));

        var summary = Extract(job => job with { Retry = new() { MaxAttempts = 1 } });
        Assert.Equal((1, 1), (summary.Unreachable, summary.OtherFiles));

        new SlideZoo(Directory.CreateDirectory(PathOf("archive")).FullName).Good();
        Assert.Equal(0, Extract().Unreachable);
        Assert.Equal(SlideOf("2021", "good.tif"), Assert.Single(Catalogue()).File);
    }

    [Fact]
    public void A_link_that_leads_nowhere_is_unreachable_and_not_damaged()
    {
        File.CreateSymbolicLink(SlideOf("a.tif"), Path.Combine(Elsewhere, "gone.tif"));
        new SlideZoo(Slides).Good();

        var summary = Extract(job => job with { Retry = new() { MaxAttempts = 1 } });

        Assert.Equal((1, 1), (summary.Made, summary.Unreachable));
        Assert.Equal(FindingCodes.Unreachable, Assert.Single(Row("a.tif").Findings).Code);
    }
}
