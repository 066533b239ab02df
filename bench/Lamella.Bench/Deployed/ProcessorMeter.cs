using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>
/// Adds up the processor time of some processes and all their descendants. Nobody waits for a worker that is killed in its sandbox, so
/// the system's own sums lack it. Each process is therefore sampled, and loses at most one interval at its end. Linux only.
/// </summary>
internal sealed class ProcessorMeter : IDisposable
{
    /// <summary>Places of ppid, utime and stime after the name in proc_pid_stat(5).</summary>
    private const int ParentField = 1, UserField = 11, SystemField = 12;

    private const double TicksPerSecond = 100;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private readonly Lock gate = new();
    private readonly Dictionary<int, long> running = [];
    private readonly HashSet<int> unrelated = [];
    private readonly ITimer timer;
    private long ticks;

    public ProcessorMeter() => timer = TimeProvider.System.CreateTimer(_ => ReadSeconds(), null, Interval, Interval);

    /// <summary>Starts a process, and measures it from then on.</summary>
    public Process Start(ProcessStartInfo start)
    {
        lock (gate)
        {
            var process = Process.Start(start)!;
            running[process.Id] = 0;
            return process;
        }
    }

    /// <summary>Reads the user and system time so far.</summary>
    public double ReadSeconds()
    {
        lock (gate)
        {
            if (running.Count > 0)
                Sample();
            return ticks / TicksPerSecond;
        }
    }

    public void Dispose() => timer.Dispose();

    /// <returns>Null if the process has ended.</returns>
    private static string[]? ReadFields(int process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process}/stat").Split(") ")[^1].Split(' ');
        }
        catch (IOException)
        {
            return null;
        }
    }

    private void Sample()
    {
        var names = Directory.GetDirectories("/proc").Select(folder => Path.GetFileName(folder));
        var alive = names.Where(name => char.IsAsciiDigit(name[0])).Select(int.Parse).ToHashSet();

        // The system uses the id of an ended process again.
        unrelated.IntersectWith(alive);
        foreach (var ended in running.Keys.Except(alive).ToList())
            running.Remove(ended);

        foreach (var process in alive.Except(unrelated).ToList())
        {
            if (ReadFields(process) is not { } fields)
                continue;
            var parent = int.Parse(fields[ParentField]);
            if (running.ContainsKey(process) || running.ContainsKey(parent))
            {
                var used = long.Parse(fields[UserField]) + long.Parse(fields[SystemField]);
                ticks += used - running.GetValueOrDefault(process);
                running[process] = used;
            }
            else if (parent == 0 || unrelated.Contains(parent))
            {
                unrelated.Add(process);
            }
        }
    }
}
