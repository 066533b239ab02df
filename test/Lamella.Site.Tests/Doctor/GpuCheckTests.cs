namespace Lamella.Site.Tests;

/// <summary>What the doctor says about a worker's attempt to start the GPU's driver.</summary>
public sealed class GpuCheckTests
{
    [Theory]
    [InlineData(null, HealthVerdict.Pass, "starts in a worker")]
    [InlineData("the driver finds no card", HealthVerdict.Warn, "A worker cannot use the GPU: the driver finds no card.")]
    public async Task The_finding_repeats_what_the_worker_saw(string? fault, HealthVerdict verdict, string words)
    {
        var finding = await new GpuCheck(() => Task.FromResult(new SelfTest(null, null) { CardFault = fault })).RunAsync(default);
        Assert.Equal(verdict, finding.Verdict);
        Assert.Contains(words, finding.ToString());
    }
}
