namespace Lamella.Federation;

/// <summary>
/// A site's status report: how far its copy of the ledger reaches, and its current work. It is not part of the ledger; it serves to notice
/// silent sites, and to inform people.
/// </summary>
/// <param name="Head">Head of its copy of the ledger.</param>
/// <param name="Work">Its current work; null when idle.</param>
internal sealed record SiteReport(SiteId Site, Head Head, WorkProgress? Work);

/// <summary>A site's progress in a round.</summary>
/// <param name="Step">Steps done.</param>
internal sealed record WorkProgress(RunId Run, int Round, long Step, long Steps);
