namespace Lamella.Federation;

/// <summary>The decision about an open round.</summary>
internal closed record RoundDecision;

/// <summary>Continue to collect: sites are working, or updates are being checked.</summary>
internal sealed record KeepCollecting : RoundDecision;

/// <summary>Close the round: the quorum is reached, and no other site is expected.</summary>
/// <param name="Result">Complete, or without some sites.</param>
internal sealed record CloseRound(RoundResult Result) : RoundDecision;

/// <summary>Wait: the round is below quorum, and a site may still return.</summary>
/// <param name="Reason">The sites it waits for, and why.</param>
internal sealed record WaitForSites(string Reason) : RoundDecision;

/// <summary>End the run: the round is below quorum for good.</summary>
internal sealed record FailRun(string Reason) : RoundDecision;
