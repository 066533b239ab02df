namespace Lamella.Site.Tests;

/// <summary>What the doctor says about a worker's attempt to start the GPU's driver.</summary>
public sealed class GpuCheckTests
{
    [Theory]
    [InlineData(null, HealthVerdict.Pass, "starts in a worker")]
    [InlineData("the driver finds no card", HealthVerdict.Warn, "A worker cannot use the GPU: the driver finds no card.")]
    internal async Task The_finding_repeats_what_the_worker_saw(string? fault, HealthVerdict verdict, string words)
    {
        var finding = await new GpuCheck(() => Task.FromResult(new SelfTest(null, null) { CardFault = fault })).RunAsync(default);
        Assert.Equal(verdict, finding.Verdict);
        Assert.Contains(words, finding.ToString());
    }

    [Theory]
    [InlineData("7.5", "13.0", HealthVerdict.Pass, "Card (compute capability 7.5, CUDA 13.0) is new enough.")]
    [InlineData("8.6", "12.4", HealthVerdict.Warn, "Encoding needs driver 580 or newer (CUDA 13), and this one supports CUDA 12.4.")]
    [InlineData("7.0", "13.0", HealthVerdict.Warn, "Encoding needs compute capability 7.5, and Card has 7.0.")]
    [InlineData("8.0", "11.4", HealthVerdict.Warn, "Training needs driver 525 or newer (CUDA 12), and this one supports CUDA 11.4.")]
    [InlineData("6.1", "13.0", HealthVerdict.Warn, "Training needs compute capability 7.0, and Card has 6.1.")]
    internal async Task An_old_driver_or_card_is_named(string capability, string cuda, HealthVerdict verdict, string ending)
    {
        var sent = new SelfTest(null, null) { Cards = [new NvidiaCard("Card", new Version(capability), new Version(cuda))] };
        var received = JsonSerializer.Deserialize<SelfTest>(JsonSerializer.Serialize(sent))!;

        var finding = await new GpuCheck(() => Task.FromResult(received)).RunAsync(default);

        Assert.Equal(verdict, finding.Verdict);
        Assert.EndsWith(ending, finding.Found);
    }
}
