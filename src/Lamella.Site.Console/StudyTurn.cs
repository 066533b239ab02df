namespace Lamella.Site.Console;

/// <summary>Says in a few words where a study stands at this hospital.</summary>
/// <param name="Tone">The colour of its badge.</param>
/// <param name="NeedsDecision">Whether a data steward has yet to decide.</param>
internal sealed record StudyTurn(string Words, string Tone, bool NeedsDecision = false)
{
    public static bool IsOpen(SiteStudy study) => study.Purged is null && study.Status.IsOpen();

    /// <summary>Gets whether a study asks for counts of tissue that the hospital's approval does not let leave.</summary>
    public static bool WithholdsTissue(StudyDetails details) =>
        details.Study.Tissue?.Obstacle?.Code == ErrorCodes.NotApproved;

    public static StudyTurn Of(SiteStudy study) => study switch
    {
        { Purged: not null } => new("data deleted", ""),
        { Version.Next: not null } => new("replaced", ""),
        { Answer: StudyAnswerKind.Refuse } => new("rejected", ""),
        { Answer: StudyAnswerKind.Revoke } => new("revoked", ""),
        _ when !IsOpen(study) =>
            new(StatusText.Of(study.Status), study is { Status: StudyStatus.Failed or StudyStatus.Cancelled } ? "" : "good"),
        { RequestedChange: not null } => new("change requested", "", NeedsDecision: true),
        { Answer: null, NeedsNewApproval: false } => new("needs a decision", "warn", NeedsDecision: true),
        { WhyNot: not null } or { NeedsNewApproval: true } => new("needs a new approval", "warn", NeedsDecision: true),
        { Status: not StudyStatus.Running } or { Restriction: not null } => new("approved", "good"),
        _ when study.Waits.FirstOrDefault(wait => wait.IsHoldingUp) is { } wait =>
            new($"waiting for {wait.Site}", wait.IsBlocking ? "warn" : "busy"),
        { OnlyTests: true } => new("running", "busy"),
        _ => new("training", "busy"),
    };
}
