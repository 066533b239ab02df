using System.CommandLine;

namespace Lamella.Cli.Tests;

public sealed class SlidesBuildVerbTests : FolderTests
{
    [Fact]
    public async Task Slides_are_painted_with_labels_and_truth()
    {
        Assert.Equal(0, await Run("--slides", "2", "--size", "512", "--hospital", "birch"));
        Assert.Equal(["slide,patient,label"], File.ReadLines(PathOf("out", "slides.csv")).Take(1));
        Assert.True(File.Exists(PathOf("out", "slides", "birch-002.tif")));
        Assert.True(File.Exists(PathOf("out", "truth", "birch-002.geojson")));
        Assert.Equal(0, await Run("--slides", "2", "--size", "512", "--hospital", "birch", "--json"));
    }

    [Fact]
    public async Task Slides_are_put_together_from_a_part_of_real_tiles()
    {
        var tiles = SharedData.RequireFolder("pcam", "labels.csv");
        Assert.Equal(0,
            await Run("--from", tiles, "--source-mpp", "0.97", "--slides", "2", "--size", "10", "--part", "2/4", "--hospital", "north"));
        Assert.True(File.Exists(PathOf("out", "slides", "north-002.tif")));
    }

    [Theory]
    [InlineData(ErrorCodes.UsageWrong, "--hospital", "oak")]
    [InlineData(ErrorCodes.UsageWrong, "--slides", "0")]
    [InlineData(ErrorCodes.UsageWrong, "--factor", "3")]
    [InlineData(ErrorCodes.UsageWrong, "--part", "1/2")]
    [InlineData(ErrorCodes.UsageWrong, "--from", "somewhere")]
    [InlineData(ErrorCodes.FileMissing, "--from", "somewhere", "--source-mpp", "1")]
    public async Task Faults_have_codes_and_nothing_is_written(string code, params string[] options)
    {
        await Assert.ThrowsCodeAsync(code, () => Run(options));
        Assert.Empty(Directory.EnumerateFileSystemEntries(Folder));
    }

    [Fact]
    public async Task A_folder_with_other_files_is_refused_and_left_as_it_was()
    {
        Directory.CreateDirectory(PathOf("out"));
        File.WriteAllText(PathOf("out", "notes.txt"), "mine");
        await Assert.ThrowsCodeAsync(ErrorCodes.OutputNotEmpty, () => Run());
        Assert.Single(Directory.EnumerateFileSystemEntries(PathOf("out")));
    }

    private Task<int> Run(params string[] options) =>
        SlidesBuildVerb.Create().Parse(["--out", PathOf("out"), .. options])
            .InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false });
}
