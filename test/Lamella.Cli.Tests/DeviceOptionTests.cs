using Lamella.Storage;

namespace Lamella.Cli.Tests;

public sealed class DeviceOptionTests : FolderTests
{
    [Theory]
    [InlineData(EncoderPrecision.Float32, true)]
    [InlineData(EncoderPrecision.Int8, false)]
    [InlineData(EncoderPrecision.Fast8, false)]
    internal void A_store_whose_contract_runs_on_the_processor_gets_no_GPU_and_says_so(EncoderPrecision precision, bool usesCard)
    {
        new ExtractionContract { Encoder = new string('a', 64), Precision = precision }.Write(PathOf(SlideStoreFolder.ContractName));
        var job = new SlidesJob { Slides = Folder, Encoders = Folder, Store = Folder };
        using var notes = new StringWriter();

        var placed = DeviceOption.Apply(job, EncoderDevice.Auto, PathOf("cuda"), notes.WriteLine, hasNvidiaCard: true);

        Assert.Equal(usesCard, placed.UsesCard);
        Assert.Equal(usesCard, !notes.ToString().Contains("runs on the processor"));
    }
}
