using System.Runtime.InteropServices;
using TorchSharp;

namespace Lamella.Learning.Tests;

/// <summary>The processor stands in for a card: weights, gradients, bags and covariates are copied there and back.</summary>
public sealed class CardTests : FolderTests
{
    private static readonly LearningOptions Copying = new() { Card = torch.CPU };

    [Theory]
    [InlineData("deepmil")]
    [InlineData("chowder")]
    [InlineData("meanpool")]
    [InlineData("transformer")]
    [InlineData("transmil")]
    [Trait("Tier", "long")]
    public void Copies_give_the_weights_predictions_and_explanations_of_one_memory(string head)
    {
        var options = head switch
        {
            "transformer" => new HeadOptions { Width = 16, Heads = 2, FeedForward = 16, Dropout = 0.1 },
            "transmil" => new HeadOptions { Width = 16, Heads = 2, Landmarks = 4 },
            "deepmil" => new HeadOptions { Width = 8, Attention = 6, Hidden = [8, 4], Dropout = 0.3 },
            _ => null,
        };
        var shape = ModelShape.Create(HeadPresets.Create(head, options), Fixtures.Tiles(6, Fusion.Late), Fixtures.Survival, 2);
        var patients = Fixtures.Patients(20, 2, 6);
        var training = Fixtures.Training() with { TilesPerStep = 5, Accumulate = 2, ClipGradient = 1 };
        using var own = new LocalTrainer(shape, Fixtures.Survival, training);
        using var card = new LocalTrainer(shape, Fixtures.Survival, training, options: Copying);
        var job = Fixtures.Job(shape, patients, 30);
        var weights = own.Train(job).Weights;

        Assert.NotEqual(job.Weights.ToArray(), weights);
        Assert.Equal(weights, card.Train(job).Weights);
        Assert.Equal(own.Predict(weights, patients), card.Predict(weights, patients));
        Assert.Equal(own.TileScores(weights, patients[0]), card.TileScores(weights, patients[0]));
        var (expected, actual) = (own.ExplainTiles(weights, patients[0]), card.ExplainTiles(weights, patients[0]));
        Assert.Equal(expected.Contributions, actual.Contributions);
        Assert.Equal(expected.Attention, actual.Attention);
    }

    [Fact]
    public void A_library_in_place_of_another_is_what_later_loads_get()
    {
        if (!OperatingSystem.IsLinux())
            throw new SkipTestException("it takes Linux");
        TorchEngine.Load();
        var replaced = Path.Combine(AppContext.BaseDirectory, "runtimes", "linux-x64", "native", "libtorch_global_deps.so");
        File.Copy(replaced, PathOf("other.so"));
        Assert.Equal(CudaLibraries.LoadAs(PathOf("other.so"), replaced), NativeLibrary.Load(replaced));
    }

    [Fact]
    public void One_error_names_every_library_of_the_guide_that_is_missing_or_damaged()
    {
        if (!OperatingSystem.IsLinux() || CudaLibraries.Dependencies.Any(name => NativeLibrary.TryLoad(name, out _)))
            throw new SkipTestException("it takes Linux without CUDA");
        File.Copy(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "libSystem.Native.so"), PathOf("libnvJitLink.so.12"));
        File.WriteAllText(PathOf("libcusparse.so.12"), "a download that was cut off");
        File.CreateSymbolicLink(PathOf("libcufft.so.11"), "libcufft.so.11.3");

        var fault = Assert.Throws<DllNotFoundException>(() => CudaLibraries.Load(Folder)).Message;

        Assert.StartsWith("libcusparse.so.12 does not load, libcufft.so.11 is a link that does not load, libcurand.so.10 is missing",
            fault);
        Assert.Contains($"the loader reports: {PathOf("libtorch_cpu.so")}", fault);
        var guide = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs/guides/administrator/gpu.md"));
        Assert.All(CudaLibraries.Dependencies, name => Assert.Contains($"`{name}`", guide));
    }

    [Fact]
    public void A_process_that_already_trains_on_the_processor_refuses_a_card()
    {
        TorchEngine.Load();
        Assert.ThrowsCode(ErrorCodes.EngineUnavailable, () => TorchEngine.UseCard(Folder));
    }
}
