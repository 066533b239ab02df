using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>Describes a study to one of its sites.</summary>
/// <param name="Study">Hash of the protocol.</param>
/// <param name="Name">Short name.</param>
/// <param name="Purpose">What the study is for; people approve this text.</param>
/// <param name="ProposedBy">Who proposed the study.</param>
/// <param name="Metrics">Metrics about patients that the study requests in addition to weights.</param>
/// <param name="Protocol">The protocol's canonical JSON.</param>
/// <param name="WhyNot">Why the site does not work for the study; null when it does.</param>
/// <param name="Against">Why the hospital's policy forbids the study; null when it allows it.</param>
/// <param name="Expires">When the approval ends; null for no end or no approval.</param>
/// <param name="Purged">When the study's data were purged here; null when they were not.</param>
internal sealed record SiteStudy(
    string Study, string Name, string Purpose, string ProposedBy, IReadOnlyList<string> Metrics, string Protocol, StudyStatus Status,
    string? WhyNot, string? Against, DateTimeOffset? Expires, DateTimeOffset? Purged)
{
    /// <summary>Gets what others see of this hospital's updates.</summary>
    public string Disclosure { get; init; } = "";

    /// <summary>Says what remains of a study with a retired recipe; null for any other.</summary>
    public string? Retired { get; init; }

    /// <summary>Describes the current attempt of a running masked study; null for none.</summary>
    public string? Attempt { get; init; }

    /// <summary>Gets whether the study waits for another approval of this hospital.</summary>
    public bool NeedsNewApproval { get; init; }

    /// <summary>Gets what the site does not do for the study even with an approval, and why; null for nothing.</summary>
    public string? Restriction { get; init; }

    public string Title { get; init; } = "";

    /// <summary>Gets when the study was proposed.</summary>
    public DateTimeOffset Proposed { get; init; }

    /// <summary>Gets whether the hospital tests the study's models without training them.</summary>
    public bool OnlyTests { get; init; }

    /// <summary>Gets the error code with which the site's last work for the study failed; null if it did not.</summary>
    public string? Failure { get; init; }

    /// <summary>Gets the hospital's last answer; null before the first.</summary>
    public StudyAnswerKind? Answer { get; init; }

    /// <summary>Gets the change that the hospital has asked for; null for none, and after its decision.</summary>
    public string? RequestedChange { get; init; }

    /// <summary>Gets whether the viewer can show the hospital's cases with a finished model of the study.</summary>
    public bool HasCases { get; init; }

    /// <summary>Gets whether the study has ended with a model that the hospital has worked on, and was not purged.</summary>
    public bool HasResult { get; init; }

    /// <summary>Gets the progress of this hospital's tile review; null if the study asks for none.</summary>
    [JsonInclude]
    internal TissueTask? Tissue { get; init; }

    /// <summary>Gets whom the study waits for, at any hospital.</summary>
    [JsonInclude]
    internal IReadOnlyList<StudyWait> Waits { get; init; } = [];

    /// <summary>Gets what has changed, from the hospital's own copy of the ledger; null if the proposal was never corrected.</summary>
    [JsonInclude]
    internal StudyVersion? Version { get; init; }

    internal StudyProtocol ReadProtocol() => ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(Protocol));

    /// <summary>Lists the studies that name a site.</summary>
    internal static IEnumerable<StudyState> List(FederationState view, SiteId site) =>
        view.Studies.Values.Where(study => study.Protocol.Sites.Any(s => s.Id == site));

    /// <summary>Finds one of them by its name, or the first digits of its hash.</summary>
    /// <exception cref="LamellaException">No study matches, or several do.</exception>
    internal static StudyState Find(FederationState view, SiteId site, string name, string remedy = "Choose a study in the console.",
        bool isStrict = false) =>
        view.Studies[StudyNames.Find(List(view, site).Select(view.NameOf), name, $"Site {site} has no study '{name}'.", remedy, isStrict)];

    internal static SiteStudy Of(SiteComponents site, SiteAgent agent, StudyState study, DateTimeOffset now) => new(
        study.Study,
        study.Protocol.Study,
        study.Proposal.Purpose,
        study.Proposal.ProposedBy,
        [.. study.Proposal.Metrics],
        study.Proposal.Protocol,
        agent.View.StatusOf(study),
        Reapprovals.DescribeAbsence(agent.View, study, site.Identity.Site, now.ToUnixTimeMilliseconds()) is { } why
            ? why + (study.Answers.GetValueOrDefault(site.Identity.Site) is ApprovalRevoked { Reason.Length: > 0 } revoked
                && !Reapprovals.IsAutomatic(revoked) ? $": {revoked.Reason}" : "") : null,
        study.IsRetired ? null : site.Policies.GetBlockingReason(study),
        study.Answers.GetValueOrDefault(site.Identity.Site) is StudyApproved { Expires: { } end }
            ? DateTimeOffset.FromUnixTimeMilliseconds(end) : null,
        new PurgeRecords(site.Folder).Find(study.Study)?.Asked)
    {
        Disclosure = study.IsRetired ? RetiredStudies.Refusal : Federation.Disclosure.DescribeAt(study.Protocol, site.Identity.Site),
        Retired = study.IsRetired ? RetiredStudies.Describe(study.Protocol) : null,
        Attempt = study.Runs.Any(agent.View.OpenRuns.Contains) ? AttemptRules.Describe(study, [site.Identity.Site]) : null,
        Restriction = study.DescribeLeftOut(agent.View.Sites.GetValueOrDefault(site.Identity.Site), now.ToUnixTimeMilliseconds())
            ?? (!new LostRecords(site.Folder, site.Identity.Site).HasLostSplit(agent.View, study) ? null
                : "sends no further accuracy figures, because its folder no longer knows which patients the model has learned from"),
        Title = study.Protocol.Title,
        Version = StudyVersion.Of(agent.View, study, site.Identity.Site),
        Proposed = DateTimeOffset.FromUnixTimeMilliseconds(study.ProposedAt),
        OnlyTests = !study.TrainingSites.Contains(site.Identity.Site),
        Failure = study.Failures.GetValueOrDefault(site.Identity.Site),
        RequestedChange = study.ChangeRequests.GetValueOrDefault(site.Identity.Site)?.Reason,
        Answer = study.Answers.GetValueOrDefault(site.Identity.Site) switch
        {
            StudyApproved => StudyAnswerKind.Approve,
            var answer when Reapprovals.IsAutomatic(answer) => null,
            StudyRefused => StudyAnswerKind.Refuse,
            ApprovalRevoked => StudyAnswerKind.Revoke,
            _ => null,
        },
        HasCases = ViewerJobs.FindRun(agent.View, study, site.Folder) is not null,
        Tissue = TissueTask.Of(agent, study, site.Folder, site.Identity.Site),
        Waits = new StudyWaits(agent.View, now.ToUnixTimeMilliseconds()).List(study),
        HasResult = FinishedStudy.IsFinished(agent.View, study, site.Folder),
        NeedsNewApproval = AttemptRules.GetUncoveredReason(study, site.Identity.Site) is not null
            || Reapprovals.IsDue(agent.View, study, site.Identity.Site),
    };
}
