namespace Lamella.Site.Tests;

/// <summary>What the doctor says about a worker's attempt to start the GPU's driver.</summary>
public sealed class GpuCheckTests
{
    [Theory]
    [InlineData(null, true, HealthVerdict.Pass, "starts in a worker")]
    [InlineData(null, false, HealthVerdict.Warn, "The GPU is idle")]
    [InlineData("the driver finds no card", true, HealthVerdict.Warn, "A worker cannot use the GPU: the driver finds no card.")]
    internal async Task The_finding_repeats_what_the_worker_saw(string? fault, bool hasRuntime, HealthVerdict verdict, string words)
    {
        var tried = new SelfTest(null, null) { CardFault = fault };
        var finding = await new GpuCheck(() => Task.FromResult(tried), hasRuntime).RunAsync(default);
        Assert.Equal(verdict, finding.Verdict);
        Assert.Contains(words, finding.ToString());
    }

    [Theory]
    [InlineData("7.5", "13.0", HealthVerdict.Pass, "Card (compute capability 7.5, CUDA 13.0) is supported.")]
    [InlineData("8.6", "12.4", HealthVerdict.Warn, "Encoding needs driver 580 or newer (CUDA 13), and this one supports CUDA 12.4.")]
    [InlineData("12.1", "13.0", HealthVerdict.Pass, "is supported.")]
    [InlineData("7.0", "13.0", HealthVerdict.Warn, "Card has the compute capability 7.0, and cannot encode.")]
    [InlineData("10.0", "13.0", HealthVerdict.Warn, "Card has the compute capability 10.0, and cannot encode.")]
    internal async Task An_old_driver_or_an_unsupported_card_is_named(string capability, string cuda, HealthVerdict verdict, string words)
    {
        var sent = new SelfTest(null, null) { Cards = [new NvidiaCard("Card", new Version(capability), new Version(cuda))] };
        var received = JsonSerializer.Deserialize<SelfTest>(JsonSerializer.Serialize(sent))!;

        var finding = await new GpuCheck(() => Task.FromResult(received), hasRuntime: true).RunAsync(default);

        Assert.Equal(verdict, finding.Verdict);
        Assert.Contains(words, finding.Found);
    }
}
