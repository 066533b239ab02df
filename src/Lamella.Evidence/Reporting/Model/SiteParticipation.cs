namespace Lamella.Evidence;

/// <summary>A site's contribution to a federated run.</summary>
/// <param name="Late">Rounds that closed before its update arrived.</param>
/// <param name="Excluded">Rounds that rejected its update.</param>
/// <param name="Reason">Why updates were late or excluded; empty if none were.</param>
internal sealed record SiteParticipation(string Strategy, ulong Seed, SiteId Site, int Invited, int Contributed, int Late, int Excluded,
    string Reason = "");
