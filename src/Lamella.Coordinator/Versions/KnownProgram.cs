using System.Text.Json.Serialization;

namespace Lamella.Coordinator;

/// <summary>Describes what the coordinator knows about a site's program.</summary>
/// <param name="Version">The program's version; null if the site has not reported it.</param>
/// <param name="ReportedFormat">The newest ledger format that the site reports; null if it reports none, as release 0.1.0.</param>
/// <param name="AssumedFormat">The format that the administrator entered for a site that reports none.</param>
internal sealed record KnownProgram(string? Version = null, int? ReportedFormat = null, int? AssumedFormat = null)
{
    /// <summary>The newest format that a program may read although it reports none: the later build of release 0.1.0 does.</summary>
    public const int MaxUnreportedFormat = 2;

    private const int MaxVersionLength = 40;

    /// <summary>Gets the format that the site is known to read.</summary>
    [JsonIgnore]
    public int Format => ReportedFormat ?? AssumedFormat ?? LedgerFormat.First;

    /// <summary>Gets whether the site skips studies that it cannot read and that do not name it.</summary>
    [JsonIgnore]
    public bool CanSkip => ReportedFormat is not null;

    /// <summary>Gets the program after a site's report. An assumption holds until the site reports a format.</summary>
    public KnownProgram With(ProtocolVersion versions)
    {
        var version = versions.Program.Length == 0 ? null : EventDescriber.Plain(string.Concat(versions.Program.Take(MaxVersionLength)));
        return versions.LedgerFormat == 0 ? new(version, null, AssumedFormat) : new(version, int.CreateSaturating(versions.LedgerFormat));
    }

    /// <summary>Gets whether the site must read an entry of a study (null: of the whole federation).</summary>
    public bool MustRead(SiteId site, string? study, FederationState state) =>
        !CanSkip || study is null || state.FindSites(study)?.Contains(site) is true;

    /// <summary>Describes the program to people.</summary>
    public string Describe() => (Version is null ? "unknown version" : $"Lamella {Version}")
        + (CanSkip ? $", ledger format {Format}" : AssumedFormat is null ? "" : $", ledger format {Format} assumed");
}
