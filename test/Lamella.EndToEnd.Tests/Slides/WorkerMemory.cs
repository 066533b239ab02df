namespace Lamella.EndToEnd.Tests;

/// <summary>Samples the peak memory of the workers that a command starts, also inside their sandbox.</summary>
/// <param name="command">The command's process id.</param>
internal sealed class WorkerMemory(int command)
{
    private List<int> workers = [];

    /// <summary>Gets the most memory that a worker has held at once; null until one was seen.</summary>
    public double? PeakMegabytes { get; private set; }

    /// <summary>Reads the kernel's record of each worker's peak. It looks for workers only while it knows no living one.</summary>
    public void Sample()
    {
        if (!workers.Exists(id => ReadStatus(id, "VmHWM") is not null))
            workers = [.. ListProcesses().Where(id => IsWorker(id) && IsDescendant(id))];
        PeakMegabytes = workers.Select(id => ReadStatus(id, "VmHWM") * 1024 / 1e6).Append(PeakMegabytes).Max();
    }

    private static IEnumerable<int> ListProcesses() => Directory.EnumerateDirectories("/proc")
        .Select(path => int.TryParse(Path.GetFileName(path), out var id) ? id : 0).Where(id => id > 0);

    /// <summary>The sandbox names the worker's program too, but after its own arguments.</summary>
    private static bool IsWorker(int id) =>
        Read(id, "cmdline").Split('\0') is [_, "exec", var program, ..] && Path.GetFileName(program) == WorkerCommand.Name + ".dll";

    private static long? ReadStatus(int id, string key) => Read(id, "status").Split('\n').Select(line => line.Split(':'))
        .Where(parts => parts[0] == key).Select(parts => (long?)long.Parse(parts[1].Replace("kB", ""))).FirstOrDefault();

    /// <summary>Reads a file of a process; empty if the process has ended or is hidden.</summary>
    private static string Read(int id, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/{file}");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    private bool IsDescendant(int id) => ReadStatus(id, "PPid") is > 0 and var parent && (parent == command || IsDescendant((int)parent));
}
