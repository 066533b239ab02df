namespace Lamella.Pathology.Tests;

public sealed class EncoderRuntimeTests : FolderTests
{
    [Fact]
    public void A_card_is_used_where_its_runtime_is_installed()
    {
        Assert.Null(Find(EncoderDevice.Auto));
        Assert.ThrowsCode(ErrorCodes.EngineUnavailable, () => Find(EncoderDevice.Cuda));
        Directory.CreateDirectory(PathOf("cuda"));
        File.WriteAllBytes(PathOf("cuda", CardLibraries.CudaEncoders.Library), []);

        Assert.Equal(PathOf("cuda"), Find(EncoderDevice.Auto));
        Assert.Equal(PathOf("cuda"), Find(EncoderDevice.Cuda, hasNvidiaCard: false));
        Assert.Null(Find(EncoderDevice.Auto, hasNvidiaCard: false));
        Assert.Null(Find(EncoderDevice.Cpu));

        string? Find(EncoderDevice device, bool hasNvidiaCard = true) => EncoderRuntime.Find(device, Folder, hasNvidiaCard);
    }

    [Fact]
    public void A_runtime_for_processors_is_refused_in_place_of_one_for_cards()
    {
        // Libraries are loaded once in a process, so this is the runtime that the other tests use as well.
        var folder = Path.Combine(AppContext.BaseDirectory, "runtimes", "linux-x64", "native");
        OnnxSession.StartRuntime();
        Assert.ThrowsCode(ErrorCodes.EngineUnavailable, () => ProbeEncoder.RequireCard(folder));
    }

    [Fact]
    public void The_runtime_for_GPUs_has_the_version_of_the_one_for_processors()
    {
        OnnxSession.StartRuntime();

        Assert.Equal(CudaRuntime.Version, Microsoft.ML.OnnxRuntime.OrtEnv.Instance().GetVersionString());
    }

    [Fact]
    public void Only_convolutions_need_cuDNN_and_without_it_they_run_on_the_processor()
    {
        var registry = new EncoderRegistry(PathOf("encoders"));
        File.WriteAllBytes(PathOf("means.onnx"), OnnxExamples.ChannelMeans());
        var exported = registry.Add(PathOf("means.onnx"), "MIT").Encoder;
        var transformer = registry.Add(PublishedModel.Timm().Save(PathOf("model")), "MIT").Encoder;

        using var encoder = new OnnxEncoder(exported.File, new() { TileSize = 8, MicronsPerPixel = .5, Threads = 1, CudaRuntime = Folder });

        Assert.True(CudaRuntime.NeedsCudnn(exported));
        Assert.False(CudaRuntime.NeedsCudnn(transformer));
        Assert.Equal("1 processor thread in float32", encoder.Device);
    }
}
