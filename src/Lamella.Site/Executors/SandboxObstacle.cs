namespace Lamella.Site;

/// <summary>Describes why a machine has no sandbox, and what to do about that cause.</summary>
internal sealed record SandboxObstacle(string Reason, string Remedy = "Use Linux on x86-64 with bubblewrap.")
{
    /// <summary>Name of the AppArmor profile, which is beside the program.</summary>
    public const string ProfileName = "lamella-bwrap";

    private const string AppArmorSetting = "proc/sys/kernel/apparmor_restrict_unprivileged_userns";

    /// <summary>The files by which Podman, Docker and Apptainer mark their containers.</summary>
    private static readonly string[] ContainerMarks = ["run/.containerenv", ".dockerenv", ".singularity.d"];

    public static SandboxObstacle NotInstalled { get; } = new("bwrap is not installed.", SystemPackage.Bubblewrap.Advice);

    public static SandboxObstacle UnknownOption { get; } = new("bwrap is too old.", "Upgrade bubblewrap to 0.6 or newer.");

    /// <summary>Finds the cause of a failed start of bubblewrap.</summary>
    /// <param name="error">The first line of its error output.</param>
    /// <param name="root">The machine's root folder.</param>
    public static SandboxObstacle Diagnose(string error, string root = "/")
    {
        if (error.Contains("Unknown option", StringComparison.Ordinal))
            return UnknownOption;
        if (ContainerMarks.Any(mark => Path.Exists(Path.Combine(root, mark))))
        {
            return new($"bwrap failed inside this container ({error}).",
                "Start the container with: podman run --security-opt 'unmask=/proc/*' (other engines: "
                    + "docs/guides/administrator/containers.md).");
        }

        var setting = Path.Combine(root, AppArmorSetting);
        if (File.Exists(setting) && File.ReadAllText(setting).Trim() == "1")
        {
            var profile = ShellWord.Quote(Path.Combine(AppContext.BaseDirectory, ProfileName));
            return new($"AppArmor restricts user namespaces ({error}).", $"As root, run \"install -m 644 {profile} /etc/apparmor.d "
                + $"&& apparmor_parser -r /etc/apparmor.d/{ProfileName}\" to load Lamella's profile for bwrap.");
        }

        return new($"bwrap failed ({error}).", "Allow user namespaces (docs/errors/LML6005.md).");
    }
}
