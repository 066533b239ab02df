namespace Lamella.Worker.Tests;

public class StepPaceTests
{
    [Theory]
    [InlineData(70, new[] { 1, 4, 7, 8 })]
    [InlineData(200, new[] { 1, 2, 3, 4, 5, 6, 7, 8 })]
    public void Fast_steps_are_thinned_out_but_the_first_the_last_and_every_slow_one_are_reported(int milliseconds, int[] expected)
    {
        var time = new ManualTime();
        var pace = new StepPace(time);
        var reported = new List<int>();

        for (var step = 1; step <= 8; step++)
        {
            time.Advance(TimeSpan.FromMilliseconds(milliseconds));
            if (pace.IsDue(new JobProgress(step, Steps: 8, Loss: 0.5)))
                reported.Add(step);
        }

        Assert.Equal(expected, reported);
    }

    [Fact]
    public void Every_slide_is_reported()
    {
        var pace = new StepPace(new ManualTime());

        Assert.All([1, 2, 3], slide => Assert.True(pace.IsDue(new JobProgress(slide, Steps: 9))));
    }
}
