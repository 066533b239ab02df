namespace Lamella.Cli;

/// <summary>Writes progress as plain lines, at most every five seconds; writes notes immediately.</summary>
internal sealed class PlainProgress(TextWriter output, TimeProvider time) : ISimulationProgress
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly Lock gate = new();
    private TrainingForecast forecast = new(0, time);
    private long? written;

    private bool IsDue => written is not { } last || time.GetElapsedTime(last) >= Interval;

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
            (forecast, written) = (new TrainingForecast(units, time), null);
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
            if (IsDue || forecast.FinishedUnits == forecast.Units)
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
        written = time.GetTimestamp();
        output.WriteLine(line);
    }
}
