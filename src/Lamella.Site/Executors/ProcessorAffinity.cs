namespace Lamella.Site;

/// <summary>
/// Limits a process and its children to some of the machine's processors with <c>taskset</c> (util-linux), so that the kernel enforces it.
/// </summary>
internal static class ProcessorAffinity
{
    private const string Program = "/usr/bin/taskset";

    /// <summary>Gets the start of the command line.</summary>
    /// <param name="maxCores">Maximum number of processors; null for all that this process may use.</param>
    /// <exception cref="LamellaException">This machine cannot limit processors (<see cref="ErrorCodes.PolicyRefused"/>).</exception>
    public static IEnumerable<string> GetCommandPrefix(int? maxCores)
    {
        if (maxCores is not { } count)
            return [];
        if (!File.Exists(Program))
            throw new LamellaException(ErrorCodes.PolicyRefused, "This hospital's policy limits processors (machine.cores), but "
                + $"'{Program}' is not installed.",
                $"{SystemPackage.UtilLinux.Advice} Or remove machine.cores from the policy.");
        var line = File.ReadLines("/proc/self/status").First(l => l.StartsWith("Cpus_allowed_list:", StringComparison.Ordinal));
        return [Program, "--cpu-list",
            string.Join(',', Parse(line[(line.IndexOf(':', StringComparison.Ordinal) + 1)..].Trim()).Take(count))];
    }

    /// <summary>Parses a list of numbers as in proc(5), for example <c>0-3,8</c>.</summary>
    private static IEnumerable<int> Parse(string list) => list.Split(',').SelectMany(range =>
    {
        var ends = range.Split('-').Select(n => int.Parse(n)).ToList();
        return Enumerable.Range(ends[0], ends[^1] - ends[0] + 1);
    });
}
