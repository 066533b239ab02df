using System.Reflection;

namespace Lamella.Transport;

/// <summary>The version of a program. A site and its coordinator must have the same release: the same first two numbers.</summary>
/// <param name="Text">The version as a program reports it, such as <c>0.8.0</c>.</param>
internal sealed record ProgramVersion(string Text)
{
    /// <summary>What to do about two releases.</summary>
    public const string Remedy = "Upgrade the older program to the release of the newer one (docs/guides/administrator/upgrade.md). "
        + "The site then connects by itself. If 'site join' was refused, repeat it with the same folder and code.";

    /// <summary>Gets the version of this program.</summary>
    public static ProgramVersion Current { get; } =
        new(typeof(ProgramVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion);

    /// <summary>Gets the release; 0.0 for a text that names none. The other end chooses the text, so messages show only this.</summary>
    private Version Release => Version.TryParse(Text.Split('-', '+')[0], out var version) ? new(version.Major, version.Minor) : new(0, 0);

    /// <exception cref="LamellaException">The releases differ (<see cref="ErrorCodes.VersionRefused"/>).</exception>
    public static void RequireSameRelease(ProgramVersion site, ProgramVersion coordinator)
    {
        if (site.Release == coordinator.Release)
            return;

        var older = site.Release < coordinator.Release ? "site" : "coordinator";
        throw new LamellaException(ErrorCodes.VersionRefused,
            $"The {older} needs an upgrade: the site runs {site.Describe()}, and the coordinator runs {coordinator.Describe()}.", Remedy);
    }

    private string Describe() => Release is { Major: 0, Minor: 0 } ? "an unknown release" : $"Lamella {Release}";
}
