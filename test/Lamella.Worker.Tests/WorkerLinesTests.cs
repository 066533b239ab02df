namespace Lamella.Worker.Tests;

public sealed class WorkerLinesTests : IDisposable
{
    private readonly StringWriter output = new();
    private readonly ManualTime time = new();

    public void Dispose() => output.Dispose();

    [Theory]
    [InlineData(70, new[] { 1, 1, 1, 4, 4, 4, 7, 8 })]
    [InlineData(200, new[] { 1, 2, 3, 4, 5, 6, 7, 8 })]
    public void Fast_steps_are_sent_together_but_the_first_the_last_and_slow_ones_at_once(int milliseconds, int[] expected)
    {
        var lines = new WorkerLines(output, time);
        var sent = new List<int>();

        for (var step = 1; step <= 8; step++)
        {
            time.Advance(TimeSpan.FromMilliseconds(milliseconds));
            lines.Report(new JobProgress(step, Steps: 8, Loss: 0.5));
            sent.Add(CountLines());
        }

        Assert.Equal(expected, sent);
    }

    [Fact]
    public void Every_slide_is_sent_at_once()
    {
        var lines = new WorkerLines(output, time);

        lines.Report(new JobProgress(1, Steps: 9));
        lines.Report(new JobProgress(2, Steps: 9));

        Assert.Equal(2, CountLines());
    }

    private int CountLines() => output.ToString().Count('\n');
}
