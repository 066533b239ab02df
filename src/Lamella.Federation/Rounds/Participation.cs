namespace Lamella.Federation;

/// <summary>The result of a site in a round.</summary>
internal enum ParticipationKind
{
    /// <summary>Invited, and never heard from.</summary>
    Invited,

    /// <summary>Started training, and had sent no update when the round closed.</summary>
    Started,

    /// <summary>Its update was still being checked when the round closed, or arrived later.</summary>
    Late,

    /// <summary>Its update was aggregated.</summary>
    Contributed,

    /// <summary>Its update was rejected, or its work failed; see the reason.</summary>
    Excluded,
}

/// <summary>A site's participation in a round.</summary>
/// <param name="Samples">Training patients of its update; 0 unless it contributed.</param>
/// <param name="Reason">Code and reason when excluded or late; empty otherwise.</param>
/// <param name="BytesOut">Bytes the site sent.</param>
internal sealed record Participation(SiteId Site, ParticipationKind Kind, long Samples, string Reason, long BytesIn, long BytesOut);
