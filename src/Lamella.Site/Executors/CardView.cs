using System.Diagnostics;

namespace Lamella.Site;

/// <summary>What a worker that uses a graphics card sees of the machine besides, as arguments of bwrap.</summary>
internal static class CardView
{
    /// <inheritdoc cref="CardLibraries.VisibleVariable"/>
    public const string Variable = CardLibraries.VisibleVariable;

    /// <summary>Decides which card each number means.</summary>
    public const string OrderVariable = "CUDA_DEVICE_ORDER";

    /// <summary>
    /// A shell's line that loads the module which CUDA needs. After a restart, the driver would load it with root's rights at its first
    /// use, which the sandbox refuses.
    /// </summary>
    public const string LoadModule = "[ ! -e /dev/nvidiactl ] || [ -e /dev/nvidia-uvm ] || nvidia-modprobe -u -c=0 > /dev/null 2>&1";

    private static readonly string[] Numbered = [.. Enumerable.Range(0, 16).Select(number => $"/dev/nvidia{number}")];

    /// <summary>The cards' devices. Under WSL, every card is behind /dev/dxg.</summary>
    private static readonly string[] Devices =
        ["/dev/zero", "/dev/dxg", "/dev/nvidiactl", "/dev/nvidia-uvm", "/dev/nvidia-uvm-tools", "/dev/nvidia-caps", .. Numbered];

    /// <summary>What the driver reads. The folders above these also show network addresses and the names of containers.</summary>
    private static readonly string[] Folders =
    [
        "/sys/devices/system/cpu", "/sys/devices/system/node", "/sys/devices/system/memory", "/sys/module/nvidia", "/sys/module/nvidia_uvm",
    ];

    public static IEnumerable<string> Of(JobSpec job) => !job.UsesCuda ? [] :
    [
        .. Devices.SelectMany(device => new[] { "--dev-bind-try", device, device }),
        .. Folders.SelectMany(folder => new[] { "--ro-bind-try", folder, folder }),
    ];

    /// <summary>Loads the module on this machine. If that fails, the worker's error names the remedy.</summary>
    public static async Task LoadModuleAsync(JobSpec job)
    {
        if (!job.UsesCuda || !OperatingSystem.IsLinux())
            return;
        await Process.RunAsync(new ProcessStartInfo("/bin/sh", ["-c", LoadModule]));
    }

    /// <summary>Counts the NVIDIA cards that this process may use; at least one.</summary>
    public static int Count() => Math.Max(1, List(Environment.GetEnvironmentVariable(Variable)).Length);

    /// <summary>Gets the value of <see cref="Variable"/> for a worker on this machine; null for all cards.</summary>
    /// <param name="allotted">Its value in this process.</param>
    /// <param name="place">The worker's number among several, which take the cards in turn; null for a single one.</param>
    public static string? Choose(string? allotted, int? place)
    {
        var cards = List(allotted);
        return place is { } number && cards.Length > 1 ? cards[number % cards.Length] : allotted;
    }

    private static string[] List(string? allotted) =>
        allotted?.Split(',') ?? [.. Numbered.Where(File.Exists).Select((_, number) => $"{number}")];
}
