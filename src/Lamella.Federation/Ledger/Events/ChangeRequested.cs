namespace Lamella.Federation;

/// <summary>A person at the site asks the researcher to change a study. It is no answer: the site can still approve or reject.</summary>
/// <param name="Reason">What should change, and why.</param>
internal sealed record ChangeRequested(SiteId Site, long Number, Head Seen, string Study, string RequestedBy, string Reason)
    : SiteStatement(Site, Number, Seen);
