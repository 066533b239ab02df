using Lamella.Storage;

namespace Lamella.Cli.Tests;

public sealed class DeviceOptionTests : FolderTests
{
    [Theory]
    [InlineData(EncoderPrecision.Float32, null, true)]
    [InlineData(EncoderPrecision.Fast8, null, true)]
    [InlineData(EncoderPrecision.Int8, Arithmetic.Float16, true)]
    [InlineData(EncoderPrecision.Fast8, Arithmetic.EightBits, false)]
    internal void Only_a_store_in_8_bits_gets_no_GPU_and_says_so(EncoderPrecision precision, Arithmetic? begun, bool usesGpu)
    {
        var contract = new ExtractionContract { Encoder = new string('a', 64), Precision = precision };
        contract.Write(PathOf("contract.json"));
        if (begun is not null)
            SlideStore.OpenForWriting(PathOf("store"), contract, arithmetic: begun).Dispose();
        var job = new SlidesJob { Slides = Folder, Encoders = Folder, Store = PathOf("store"), Contract = PathOf("contract.json") };
        using var notes = new StringWriter();

        var placed = DeviceOption.Apply(job, EncoderDevice.Auto, PathOf("cuda"), notes.WriteLine, hasNvidiaCard: true);

        Assert.Equal(usesGpu, placed.UsesCuda);
        Assert.Equal(usesGpu, !notes.ToString().Contains("The GPU is not used: the store's bags are in 8 bits"));
    }

    [Fact]
    public void The_progress_names_the_device_and_what_limits_it()
    {
        var sent = new JobProgress(3, 64, TilesPerSecond: 4100.2) { Pace = new("NVIDIA H200 in float16", IsReadingSlower: true) };

        var received = WorkerMessage.Parse(WorkerMessage.Of(sent).ToText())!.Progress!;

        Assert.Equal("3 of 64 slides, 4100 tiles/s on NVIDIA H200 in float16, limited by reading",
            JobProgressBar.Words("slides", received));
    }
}
