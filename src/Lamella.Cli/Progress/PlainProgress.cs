namespace Lamella.Cli;

/// <summary>Writes progress as plain lines, at first every five seconds and then ever more rarely; writes notes immediately.</summary>
internal sealed class PlainProgress(TextWriter output, TimeProvider time) : ISimulationProgress
{
    private static readonly TimeSpan FirstInterval = TimeSpan.FromSeconds(5), LastInterval = TimeSpan.FromMinutes(2);

    private readonly Lock gate = new();
    private TrainingForecast forecast = new(0, time);
    private long? written;
    private TimeSpan interval = FirstInterval / 2;

    private bool IsDue => written is not { } last || time.GetElapsedTime(last) >= interval;

    public void WriteNote(string text)
    {
        lock (gate)
            output.WriteLine(text);
    }

    public void OnLoading(string stage, int done, int total)
    {
        lock (gate)
        {
            if (IsDue)
                WriteLine($"{stage}: {done} of {total}");
        }
    }

    public void OnPlanned(int units)
    {
        lock (gate)
            forecast = new TrainingForecast(units, time);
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
            if (IsDue)
                WriteLine($"{forecast.FinishedUnits} of {forecast.Units} ({arm}: {done} of {total}){forecast.DescribeTimeLeft()}");
        }
    }

    public void OnArmFinished(string arm)
    {
        lock (gate)
            forecast.FinishArm(arm);
    }

    private void WriteLine(string line)
    {
        (written, interval) = (time.GetTimestamp(), 2 * interval < LastInterval ? 2 * interval : LastInterval);
        output.WriteLine(line);
    }
}
