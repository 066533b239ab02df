namespace Lamella.EndToEnd.Tests;

/// <summary>From published weights to bags, as the commands are given.</summary>
public sealed class PublishedEncoderTests : FolderTests
{
    [Fact]
    [Trait("Tier", "long")]
    public async Task Weights_behind_links_give_bags_in_both_precisions_that_are_near_and_never_mixed()
    {
        // A download cache keeps its files elsewhere, and links to them.
        Directory.CreateDirectory(PathOf("tiny"));
        foreach (var file in Directory.GetFiles(PublishedModel.Timm().Save(PathOf("blobs"))))
            File.CreateSymbolicLink(PathOf("tiny", Path.GetFileName(file)), file);
        PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = PathOf("built"), Slides = 2, Width = 2400 });
        Assert.Contains("cosine to float32 0.99", await RunAsync("encoder", "add", PathOf("tiny"), "--license", "MIT"));

        var (exact, fast) = (await ExtractAsync("float32"), await ExtractAsync("int8"));

        Assert.Equal(exact.Coordinates, fast.Coordinates);
        Assert.InRange(ReferenceCheck.Distance(fast.Features.ToArray(), exact.Features.ToArray()), 1e-4, 0.05);
        Assert.Equal("preprocessing", exact.Contract.FirstDifference(fast.Contract));
    }

    private async Task<FeatureBag> ExtractAsync(string precision)
    {
        var (contract, folder) = (PathOf(precision + ".json"), PathOf(precision));
        await RunAsync("encoder", "contract", "tiny", "--precision", precision, "--budget", "overnight", "--out", contract);
        var said = await RunAsync("slides", "extract", PathOf("built", "slides"), "--contract", contract, "--out", folder,
            LamellaCommand.Unconfined);
        Assert.Contains("Extracting 2 slides with about", said);
        using var store = SlideStore.OpenForReading(folder);
        return BagFile.Read(store.BagOf(store.Catalogue.Slides().MinBy(slide => slide.File)!.Slide));
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        var (exit, output, errors) = await LamellaProcess.RunAsAsync(["env", $"{LamellaHome.Variable}={PathOf("home")}"], arguments);
        Assert.True(exit == 0, errors);
        return output + errors;
    }
}
