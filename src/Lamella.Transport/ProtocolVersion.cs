using System.Reflection;

namespace Lamella.Transport;

/// <summary>The versions of the wire contract that a program supports.</summary>
/// <param name="Lowest">The oldest, from 1.</param>
/// <param name="Highest">The newest.</param>
/// <param name="Program">The program's version, for people.</param>
internal sealed record ProtocolVersion(uint Lowest, uint Highest, string Program)
{
    /// <summary>Maximum size of the files that travel with a statement or with entries, in bytes.</summary>
    public const int MaxSmallFileBytes = 64 << 10;

    /// <summary>The first version that sends files as HTTP bodies, and small ones in the site's stream.</summary>
    internal const uint WithBodies = 2;

    /// <summary>Gets the versions that this program supports.</summary>
    public static ProtocolVersion Current { get; } =
        new(1, 2, typeof(ProtocolVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "")
        {
            LedgerFormat = (uint)Federation.LedgerFormat.Current,
        };

    /// <summary>Gets the newest ledger format that the program reads; 0 if it does not report one, as release 0.1.0.</summary>
    public uint LedgerFormat { get; init; }

    /// <summary>Gets the newest version that both sides support; called at the coordinator.</summary>
    /// <param name="lowest">The site's oldest version.</param>
    /// <param name="highest">The site's newest version.</param>
    /// <param name="program">The site's program version; may be empty.</param>
    /// <exception cref="LamellaException">
    /// There is none (<see cref="ErrorCodes.VersionRefused"/>); the message names the side to upgrade.
    /// </exception>
    public uint Negotiate(uint lowest, uint highest, string program)
    {
        var common = Math.Min(Highest, highest);
        return common >= Math.Max(Lowest, lowest) && common > 0 ? common
            : throw Refused(new ProtocolVersion(lowest, highest, program), this);
    }

    /// <summary>Checks the version that the coordinator chose; called at the site.</summary>
    /// <exception cref="LamellaException">
    /// This site does not support it (<see cref="ErrorCodes.VersionRefused"/>); the message names the side to upgrade.
    /// </exception>
    public void Require(uint chosen, string program)
    {
        if (chosen < Lowest || chosen > Highest)
            throw Refused(this, new ProtocolVersion(chosen, chosen, program));
    }

    private static LamellaException Refused(ProtocolVersion site, ProtocolVersion coordinator)
    {
        var (older, to, newer) = site.Highest < coordinator.Lowest ? ("site", coordinator.Program, "coordinator")
            : ("coordinator", site.Program, "site");
        return new LamellaException(
            ErrorCodes.VersionRefused,
            $"The site's program{Named(site.Program)} supports {Range(site)} of the protocol, the "
                + $"coordinator's{Named(coordinator.Program)} supports {Range(coordinator)}.",
            $"Upgrade the program of the {older} to that of the {newer}{(to.Length == 0 ? "" : $", {to}")}.");
    }

    private static string Named(string program) => program.Length == 0 ? "" : $" {program}";

    private static string Range(ProtocolVersion end) =>
        end.Lowest == end.Highest ? $"version {end.Lowest}" : $"versions {end.Lowest} to {end.Highest}";
}
