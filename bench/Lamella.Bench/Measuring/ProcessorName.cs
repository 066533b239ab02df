namespace Lamella.Bench;

/// <summary>Names this machine's processor, since ratios between programs depend on it.</summary>
internal static class ProcessorName
{
    public static string Read()
    {
        var lines = OperatingSystem.IsLinux() ? File.ReadLines("/proc/cpuinfo") : [];
        var model = lines.FirstOrDefault(line => line.StartsWith("model name", StringComparison.Ordinal));
        return model?.Split(": ")[^1] ?? "unknown";
    }
}
