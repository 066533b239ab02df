using Lamella.Simulation;

namespace Lamella.Cli.Tests;

public sealed class TrainingForecastTests
{
    private readonly SetClock clock = new();

    [Fact]
    public void Loading_is_shown_but_not_extrapolated_and_units_count_by_their_cost()
    {
        using var output = new StringWriter { NewLine = "|" };
        var progress = new PlainProgress(output, clock);
        progress.OnLoading("Reading bags", 0, 650);
        clock.Seconds = 600;
        progress.OnPlanned(4);
        progress.OnArmPlanned(new PlannedArm("own", "own", 2, UnitCost: 1, CanStopEarly: false));
        progress.OnArmPlanned(new PlannedArm("federated", "federated", 2, UnitCost: 4, CanStopEarly: false));
        progress.OnUnitFinished("own", 1, 2);
        clock.Seconds += 10;
        progress.OnUnitFinished("own", 2, 2);
        progress.OnPlanned(9);

        // By now a line is due only every 20 seconds.
        clock.Seconds += 10;
        progress.OnUnitFinished("own", 1, 3);
        clock.Seconds += 10;
        progress.OnUnitFinished("own", 2, 3);
        Assert.Equal("Reading bags: 0 of 650|1 of 4 (own: 1 of 2)|2 of 4 (own: 2 of 2), about 80 s left|"
            + "2 of 9 (own: 2 of 3), about 70 s left|", output.ToString());
    }

    [Fact]
    public void An_early_stop_shortens_the_forecast_of_other_seeds()
    {
        var forecast = new TrainingForecast(20, clock);
        forecast.Plan(new PlannedArm("seed 1", "pooled", 10, 1, CanStopEarly: true));
        forecast.Plan(new PlannedArm("seed 2", "pooled", 10, 1, CanStopEarly: true));
        forecast.FinishUnit("seed 1", 1, 10);
        clock.Seconds = 10;
        forecast.FinishUnit("seed 1", 2, 10);
        Assert.Equal(", up to 3 min left", forecast.DescribeTimeLeft());
        forecast.FinishArm("seed 1");
        Assert.Equal((10, ", about 20 s left"), (forecast.FinishedUnits, forecast.DescribeTimeLeft()));
    }

    private sealed class SetClock : TimeProvider
    {
        public long Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;
    }
}
