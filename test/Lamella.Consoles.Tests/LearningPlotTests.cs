namespace Lamella.Consoles.Tests;

public sealed class LearningPlotTests
{
    [Fact]
    public void A_round_without_a_loss_adds_nothing_to_the_curve_of_losses()
    {
        static string Draw(RoundView[] rounds) => LearningPlot.Of([new RunProgress("network", 1, rounds)]).Single().Draw();
        RoundView[] trained = [new(1, 0, 0.7, null, []), new(2, 0, 0.5, null, [])];
        var averaged = new RoundView(3, 0, null, null, []) { Change = 0.01 };

        Assert.Equal(Draw(trained), Draw([.. trained, averaged]));
        Assert.Contains("change of the weights", Draw([averaged]));
    }
}
