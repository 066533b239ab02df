using Spectre.Console;

namespace Lamella.Cli;

/// <summary>Shows a study's progress: bars with the time left in a terminal, otherwise a plain line every few seconds.</summary>
internal static class TrainingProgress
{
    public static Task<T> ShowAsync<T>(TextWriter output, Func<ISimulationProgress, Task<T>> work) =>
        output == Console.Out && AnsiConsole.Profile.Capabilities is { Interactive: true, Ansi: true } ? ShowBarsAsync(work)
            : work(new PlainProgress(output, TimeProvider.System));

    private static Task<T> ShowBarsAsync<T>(Func<ISimulationProgress, Task<T>> work) => AnsiConsole.Progress()
        .AutoClear(false).HideCompleted(true)
        .Columns(new TaskDescriptionColumn { Alignment = Justify.Left }, new ProgressBarColumn(), new PercentageColumn())
        .StartAsync(context => work(new BarProgress(context)));
}
