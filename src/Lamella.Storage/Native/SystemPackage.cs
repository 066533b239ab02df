namespace Lamella.Storage;

/// <summary>Names something that Lamella takes from the system, as each package manager does.</summary>
/// <param name="Name">Its makers' name for it, which is also Homebrew's.</param>
/// <param name="Apt">Its package in Debian and Ubuntu.</param>
/// <param name="Dnf">Its package in Red Hat's systems.</param>
/// <param name="Zypper">Its package in SUSE's systems.</param>
internal sealed record SystemPackage(string Name, string Apt, string Dnf, string Zypper)
{
    public static SystemPackage Bubblewrap { get; } = new("bubblewrap", "bubblewrap", "bubblewrap", "bubblewrap");

    public static SystemPackage UtilLinux { get; } = new("util-linux", "util-linux", "util-linux", "util-linux");

    public static SystemPackage OpenJpeg { get; } = new("openjpeg", "libopenjp2-7", "openjpeg2", "libopenjp2-7");

    public static SystemPackage OpenSlide { get; } = new("openslide", "libopenslide0", "openslide", "libopenslide0") { IsInEpel = true };

    /// <summary>Gets a sentence that says how to install it on this machine.</summary>
    public string Advice
    {
        get
        {
            if (OperatingSystem.IsWindows())
                return $"Unpack the Windows release of {Name}, and copy its DLL files into '{AppContext.BaseDirectory}'.";
            return OperatingSystem.IsMacOS() ? $"Install it: brew install {Name}." : AdviseOnLinux("/usr/bin");
        }
    }

    /// <summary>Gets whether RHEL has it only in the repository of extra packages.</summary>
    private bool IsInEpel { get; init; }

    /// <param name="programs">The folder that has the system's package manager.</param>
    internal string AdviseOnLinux(string programs)
    {
        if (File.Exists(Path.Combine(programs, "apt-get")))
            return $"Install it as root: apt-get install {Apt}.";
        if (File.Exists(Path.Combine(programs, "dnf")))
            return $"Install it as root{(IsInEpel ? ", from the repository EPEL" : "")}: dnf install {Dnf}.";
        if (File.Exists(Path.Combine(programs, "zypper")))
            return $"Install it as root: zypper install {Zypper}.";
        return $"Install this system's package of {Name}.";
    }
}
