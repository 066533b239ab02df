using Spectre.Console;

namespace Lamella.Cli;

/// <summary>Shows progress as bars in a terminal.</summary>
internal sealed class BarProgress(ProgressContext context) : ISimulationProgress
{
    private readonly Lock gate = new();
    private readonly Dictionary<string, ProgressTask> arms = [];
    private TrainingForecast forecast = new(0, TimeProvider.System);
    private ProgressTask? study;

    public void WriteNote(string text) => AnsiConsole.MarkupLineInterpolated($"[grey]{text}[/]");

    public void OnLoading(string stage, int done, int total)
    {
        lock (gate)
            Bar(stage, total).Value = done;
    }

    public void OnPlanned(int units)
    {
        lock (gate)
        {
            arms.Clear();
            (study, forecast) = (context.AddTask("Training", maxValue: units), new TrainingForecast(units, TimeProvider.System));
        }
    }

    public void OnArmPlanned(PlannedArm arm)
    {
        lock (gate)
            forecast.Plan(arm);
    }

    public void OnUnitFinished(string arm, int done, int total)
    {
        lock (gate)
        {
            forecast.FinishUnit(arm, done, total);
            Bar(arm, total).Value = done;
            ShowForecast();
        }
    }

    public void OnArmFinished(string arm)
    {
        lock (gate)
        {
            forecast.FinishArm(arm);
            if (arms.Remove(arm, out var bar))
                bar.Value = bar.MaxValue;
            ShowForecast();
        }
    }

    public void OnStepFinished(string arm, string site, int done, int total)
    {
        lock (gate)
            Bar(arm, 1).Description = Markup.Escape($"{arm}: {site}, step {done} of {total}");
    }

    private void ShowForecast() => study?.Value(forecast.FinishedUnits).Description("Training" + forecast.DescribeTimeLeft());

    private ProgressTask Bar(string arm, int total)
    {
        if (!arms.TryGetValue(arm, out var bar))
            arms[arm] = bar = context.AddTask(Markup.Escape(arm), maxValue: total);
        if (total > 1)
            bar.MaxValue = total;
        return bar;
    }
}
