using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>Contains what a hospital's people read before they approve a study.</summary>
/// <param name="Review">What the approval depends on, with the hash that it names.</param>
/// <param name="Worker">Where the site runs its jobs, and how they are isolated.</param>
/// <param name="IsConfined">Whether they run in a sandbox.</param>
internal sealed record SiteDossier(SiteId Site, SiteStudy Study, StudyReview Review, string Worker, bool IsConfined)
{
    /// <summary>Gets the hospital's other studies and confirmed keys. They keep changing, so the review's hash omits them.</summary>
    public DossierHistory? History { get; init; }

    /// <summary>Gets what the ledger and the roll call add to the protocol. The hash omits this too.</summary>
    [JsonInclude]
    internal HospitalSituation Situation { get; init; } = new();

    /// <summary>Writes the dossier as a page and as data, and returns their paths.</summary>
    public (string Page, string Document) Write(string folder, DateTimeOffset now) =>
        DossierWriter.Write(ToSubject(now), Path.GetFullPath(folder));

    /// <summary>Lists why an approval will be refused, and what helps; empty if it will be accepted.</summary>
    public IEnumerable<string> ListObstacles(bool isOnPage = false)
    {
        var (protocol, policy) = (ReadProtocol(), ReadPolicy());
        if (DescribeObjections() is { } against)
            yield return $"This hospital's policy forbids the study, so an approval will be refused: {against}";
        var objections = PolicyLimits.OfProtocol(policy, protocol, Site).Concat(ListOwnObjections());
        foreach (var remedy in objections.Select(o => o.Remedy).Distinct())
            yield return $"For the researcher: {remedy}";
        if (PrivacyLimits.LacksAgreement(policy, protocol, Site))
            yield return isOnPage ? PrivacyChoices.RecordAgreement.OnPage! : $"{PrivacyChoices.RecordAgreement}";
        if (Review.ReleaseConflict is { } conflict)
            yield return $"An approval will be refused ({conflict.Code}). {conflict.Fault} {conflict.Remedy}";
    }

    /// <summary>Lists the requested figures that the policy does not allow; an approval must leave them out.</summary>
    public IEnumerable<string> ListForbiddenMetrics() => Study.Metrics.Except(ReadPolicy().Metrics);

    /// <summary>Gets whether the steward can choose to send the hospital's own model.</summary>
    internal bool OffersOwnModel() => Review.FindOwnModelObstacle(ReadProtocol(), Site, ReadPolicy()) is null;

    /// <inheritdoc cref="MissingMetrics.GetWarning"/>
    internal string? GetWarning(bool isOnPage = false) => MissingMetrics.GetWarning(ReadPolicy(), ReadProtocol(), isOnPage);

    private IEnumerable<PolicyObjection> ListOwnObjections() =>
        PolicyLimits.OfHospital(ReadPolicy(), ReadProtocol(), Site, Review.MinTrained ?? Review.MinPatients, Review.Leak?.Rebuilt)
            .Concat(PolicyLimits.OfAudit(ReadPolicy(), Review.Membership));

    private string? DescribeObjections() =>
        string.Join("; ", ListOwnObjections().Select(o => o.Reason).Prepend(Study.Against).OfType<string>()) is { Length: > 0 } all
            ? all : null;

    internal StudyProtocol ReadProtocol() => Study.ReadProtocol();

    internal SitePolicy ReadPolicy() => PolicyReader.ParseOrThrow(Review.Policy, SiteFolder.PolicyName);

    internal DossierSubject ToSubject(DateTimeOffset now) => new()
    {
        Protocol = ReadProtocol(),
        Purpose = Review.Purpose,
        ProposedBy = Study.ProposedBy,
        Metrics = [.. Study.Metrics],
        Status = $"{DescribeStatus()}, at {Site}",
        Hospital = DescribeHospital(),
        WrittenAt = now,
    };

    /// <summary>Gets the dossier's first page.</summary>
    internal DossierBrief GetBrief() => StudyBrief.Of(ReadProtocol(), Review.Purpose, DescribeHospital());

    private DossierHospital DescribeHospital()
    {
        var protocol = ReadProtocol();
        return new DossierHospital(Site, Review.Coordinator, ReadPolicy(), Review.Cohort, StudySummary.DescribePatients(protocol, Review),
            DescribeAttack(), Review.Hash, DescribeObjections(), Study.WhyNot, Worker, IsConfined)
        {
            Membership = Review.Membership,
            History = History,
            Situation = Situation,
            PatientsInAll = StudySummary.CountPatients(protocol, Review),
            Trial = Review.GetTrial(),
            OffersOwnModel = OffersOwnModel(),
        };
    }

    private string DescribeStatus() => Study switch
    {
        { Answer: StudyAnswerKind.Refuse } => "rejected",
        { Answer: StudyAnswerKind.Revoke } => "revoked",

        // A study counts as approved when any hospital has approved it.
        { Status: StudyStatus.Approved, WhyNot: not null } => "not approved",
        _ => StatusText.Of(Study.Status),
    };

    /// <summary>A hospital that only tests has no updates to attack.</summary>
    private string? DescribeAttack() => Review.MaxPatients == 0 ? null : AuditTexts.DescribeRebuilt(ReadProtocol(), Review.Leak);
}
