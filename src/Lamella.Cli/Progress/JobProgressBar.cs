using Spectre.Console;

namespace Lamella.Cli;

/// <summary>Shows a job's progress on standard error: a bar in a terminal, otherwise a plain line every five seconds.</summary>
internal static class JobProgressBar
{
    private const int MinForecastSeconds = 30;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <param name="what">What is counted: slides or patients.</param>
    public static async Task<T> ShowAsync<T>(string what, Func<Action<JobProgress>, Task<T>> work)
    {
        var console = StyledOutput.For(Console.Error);
        if (console.Profile.Capabilities is not { Interactive: true, Ansi: true } || Console.IsErrorRedirected)
            return await work(PlainLines(what, TimeProvider.System));
        return await console.Progress()
            .Columns(new TaskDescriptionColumn(), new ProgressBarColumn(), new PercentageColumn())
            .StartAsync(context =>
            {
                var bar = context.AddTask(what);
                return work(step =>
                {
                    bar.MaxValue = Math.Max(1, step.Steps);
                    bar.Value = step.Done;
                    bar.Description = Markup.Escape(Words(what, step));
                });
            });
    }

    private static Action<JobProgress> PlainLines(string what, TimeProvider time)
    {
        var (said, hasForecast) = (time.GetTimestamp(), false);
        return step =>
        {
            // The first estimate of a long job is shown at once.
            var isForecast = !hasForecast && step.SecondsLeft > MinForecastSeconds;
            if (time.GetElapsedTime(said) < Interval && !isForecast)
                return;
            (said, hasForecast) = (time.GetTimestamp(), hasForecast || isForecast);
            Console.Error.WriteLine(Words(what, step));
        };
    }

    internal static string Words(string what, JobProgress step)
    {
        var words = $"{step.Done} of {step.Steps} {what}";
        if (step.TilesPerSecond > 0)
            words += $", {step.TilesPerSecond:F0} tiles/s";
        if (step.Pace is { } pace)
            words += $" {pace.Describe()}";
        if (step.SecondsLeft is { } left)
            words += $", about {DurationText.Format(TimeSpan.FromSeconds(left))} left";
        return words;
    }
}
