using System.Diagnostics;

namespace Lamella.Pathology.Tests;

/// <summary>Entries of a folder of slides that are no ordinary files.</summary>
public sealed class SpecialFileTests : ExtractionTests
{
    [Fact]
    public void Pipes_are_refused_and_the_other_slides_get_their_bags()
    {
        if (OperatingSystem.IsWindows())
            throw new SkipTestException("needs named pipes in the file system");
        new SlideZoo(Slides).Good();
        string[] pipes = ["a.svs", "b.dcm", "c.png", "d.ome.tif"];
        using (var make = Process.Start("mkfifo", pipes.Append("no-ending").Select(name => SlideOf(name))))
            make.WaitForExit();
        File.CreateSymbolicLink(SlideOf("link.tif"), SlideOf("a.svs"));

        Assert.Equal((1, pipes.Length + 1), Extract() is var summary ? (summary.Made, summary.Refused) : default);
        Assert.Contains("pipe", Assert.Single(Row("a.svs").Findings).Words);
        Assert.All(pipes.Append("link.tif"), name => Assert.Throws<SlideException>(() => SlideOpener.Open(SlideOf(name))));
    }

    [Fact]
    public void A_link_without_a_target_is_named_as_the_cause()
    {
        File.CreateSymbolicLink(SlideOf("a.svs"), PathOf("gone.svs"));

        var slide = Assert.Single(Scan(job => job with { Retry = new ShareRetryOptions { MaxAttempts = 1 } }).Slides);

        Assert.Contains("it is a link", Assert.Single(slide.Findings).Words);
    }
}
