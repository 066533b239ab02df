namespace Lamella.EndToEnd.Tests;

/// <summary>A slow line that is cut again and again. The full size is a benchmark: ./lamella bench slow-line.</summary>
public class SlowLineTests(ITestOutputHelper output)
{
    /// <summary>Maximum number of bytes lost by a cut: a piece is written when it is complete, and what was on its way is lost.</summary>
    private const long LostByCut = 512 << 10;

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_model_and_an_update_arrive_over_a_line_that_is_cut_again_and_again_and_are_gone_on_with()
    {
        using var study = SmallFederation.OfLargeModel();
        var simulated = await study.RunAsync();
        var bytes = (long)study.Shape.Manifest.TotalCount * sizeof(float);
        await using var relay = new ShapedRelay(
            new ConnectionShape { BytesPerSecond = 1_000_000, Delay = TimeSpan.FromMilliseconds(10), BytesBetweenCuts = 700_000 });
        await using var federation = new NetworkFederation(study).Behind(relay);
        await federation.BeginAsync();
        output.WriteLine(
            $"{bytes} bytes of model; {relay.BytesDown} down, {relay.BytesUp} up, {relay.Cuts} cuts, {relay.Connections} connections");

        await federation.EndWithAsync(simulated.Result.Model);
        // It is more than the line carries before it is cut, each way, so that nothing arrives without going on.
        Assert.True(bytes > 1_500_000 && relay.Cuts >= 4, $"{bytes} bytes, {relay.Cuts} cuts");
        Assert.True(relay.BytesDown < bytes + (relay.Cuts * LostByCut), $"{relay.BytesDown} bytes went down for a model of {bytes}");
        Assert.True(relay.BytesUp < bytes + (relay.Cuts * LostByCut), $"{relay.BytesUp} bytes went up for an update of {bytes}");
    }
}
