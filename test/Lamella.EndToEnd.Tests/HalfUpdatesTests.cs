namespace Lamella.EndToEnd.Tests;

/// <summary>Updates in bfloat16.</summary>
public sealed class HalfUpdatesTests
{
    private static readonly TrainingSpec Exact = SmallFederation.Sgd(rounds: 6, steps: 4),
        Half = Exact with { UpdatePrecision = UpdatePrecision.Bfloat16 };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task They_have_half_the_values_bytes_and_give_nearly_the_same_model(bool hasControl)
    {
        StrategySpec spec = hasControl ? new ScaffoldSpec { Name = "fed" } : new FedAvgSpec { Name = "fed" };
        using var exact = new SmallFederation { Training = Exact, Spec = spec };
        using var half = new SmallFederation { Training = Half, Spec = spec };
        var ((_, expected), (run, model)) = (await exact.RunAsync(), await half.RunAsync());

        var values = expected.Length * (hasControl ? 2 : 1);
        var bytes = UpdateLayout.Length(half.Protocol, "fed");
        Assert.InRange(UpdateLayout.Length(exact.Protocol, "fed") - bytes, (2 * values) - 40, (2 * values) + 40);
        Assert.All(run.Rounds.SelectMany(r => r.Sites), site => Assert.Equal(bytes, site.BytesOut));
        Assert.Equal(StudyTraffic.Of(exact.Protocol).BytesDown, StudyTraffic.Of(half.Protocol).BytesDown);
        var moved = SquaredDistance.Compute(expected, exact.Shape.Manifest.InitialWeights(11));
        Assert.InRange(Math.Sqrt(SquaredDistance.Compute(expected, model) / moved), 1e-9, 0.01);
    }

    [Fact]
    public async Task What_rounding_lost_survives_a_restart()
    {
        using var whole = new SmallFederation { Training = Half };
        using var stopped = new SmallFederation { Training = Half };
        using var stop = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => stopped.RunAsync(StopAfterSecond, stop.Token));

        Assert.Equal((await whole.RunAsync()).Model, (await stopped.RunAsync()).Model);
        var state = Directory.GetFiles(stopped.FolderOf("alpha"), "state.bin", SearchOption.AllDirectories)[0];
        Assert.Contains(File.ReadAllBytes(state)[^(whole.Shape.Manifest.SharedCount * sizeof(float))..], b => b != 0);

        void StopAfterSecond(RoundOutcome round)
        {
            if (round.Round == 2)
                stop.Cancel();
        }
    }
}
