using System.Text.RegularExpressions;
using static Lamella.Protocols.PolicyObjections;

namespace Lamella.Site;

/// <summary>
/// Checks studies, approvals and updates against a hospital's policy. Each reason starts with the policy's key; an empty result means
/// allowed.
/// </summary>
internal static class PolicyRules
{
    /// <summary>Gets the reasons why the policy forbids a proposed study.</summary>
    /// <param name="coordinator">The coordinator's address, host:port.</param>
    public static IReadOnlyList<string> OfStudy(SitePolicy policy, string coordinator, StudyState study, SiteId? site = null)
    {
        var objections = PolicyLimits.OfProtocol(policy, study.Protocol, site).Select(o => o.Reason).Distinct();
        return [.. OfRequest(policy, coordinator, study.Protocol.Study, study.Study, study.Proposal.Purpose), .. objections];
    }

    /// <summary>Gets the reasons why the policy forbids answering a question.</summary>
    internal static IEnumerable<string> OfQuestion(SitePolicy policy, string coordinator, QuestionState asked)
    {
        foreach (var reason in OfRequest(policy, coordinator, asked.Question.Study, asked.Hash, asked.Purpose))
            yield return reason;
        if (!policy.Metrics.Contains(QuestionCounts.Metric))
            yield return $"metrics: {QuestionCounts.Metric} is not in the list";
        var demanded = policy.GetDemandedEpsilon();
        if (demanded < QuestionCounts.Epsilon)
            yield return $"privacy.epsilon: an answer has epsilon {QuestionCounts.Epsilon:0.##}; the maximum is {demanded}";
    }

    /// <summary>Gets the reason why the counts of a tissue review stay at the hospital; null if the policy lets them leave.</summary>
    internal static string? OfTissue(SitePolicy policy, StudyProtocol protocol)
    {
        if (!policy.Metrics.Contains(SiteMetrics.TileCounts))
            return $"metrics: {SiteMetrics.TileCounts} is not in the list";
        if (protocol.Plan.Tariff is not null && policy.Agreement is null)
            return "privacy.agreement: the study's differential privacy does not cover these counts, and no agreement is recorded";
        return null;
    }

    /// <summary>Gets the reason why the hospital's own model stays there; null if its steward may let it leave.</summary>
    internal static string? OfOwnModel(SitePolicy policy)
    {
        if (policy.Agreement is null)
            return "privacy.agreement: an own model has no differential privacy, and no agreement is recorded";
        if (policy.MinSites > 1)
            return "updates.minimumSites: an own model is in no sum with other hospitals";
        if (policy.MaxOutcomesRead is not null || policy.MaxOutcomesRevealed is not null)
            return "updates: the policy limits the outcomes that can be read, which is not measured for an own model";
        return null;
    }

    /// <summary>Gets the reasons why a person may not sign for the hospital.</summary>
    internal static IEnumerable<string> OfPerson(SitePolicy policy, string person, string account)
    {
        if (!Fits(policy.Approvers, person))
            yield return $"approval.names: '{person}' is not in the list";
        if (!Fits(policy.Accounts, account))
            yield return $"approval.accounts: '{account}' is not in the list";
    }

    /// <summary>Gets the reasons why the policy forbids a person's approval.</summary>
    /// <param name="person">The approver's name.</param>
    /// <param name="account">The approver's account on this machine.</param>
    /// <param name="metrics">The allowed metrics.</param>
    /// <param name="minPatients">Number of training patients in the smallest split.</param>
    /// <param name="rebuiltPatients">Number of patients whose row the simulated attack reconstructed; null without updates.</param>
    public static IReadOnlyList<string> OfApproval(SitePolicy policy, StudyProtocol protocol, string person, string account,
        ImmutableArray<string> metrics, long minPatients, int? rebuiltPatients)
    {
        var against = OfPerson(policy, person, account).ToList();
        against.AddRange(metrics.Where(m => !policy.Metrics.Contains(m)).Select(m => $"metrics: {m} is not in the list"));
        against.AddRange(PolicyLimits.OfHospital(policy, protocol, default, minPatients, rebuiltPatients).Select(o => o.Reason));
        return against;
    }

    /// <summary>
    /// Gets the range of training patients that an approval reports: the largest number, or only its order of magnitude if the policy hides
    /// counts.
    /// </summary>
    /// <param name="patients">Number of training patients in the largest split.</param>
    public static (long Least, long Most) GetReportedPatients(SitePolicy policy, long patients)
    {
        if (policy.SharesPatientCounts)
            return (1, Math.Max(1, patients));
        var step = PrivacySpec.RoundUp(patients);
        return (Math.Clamp(policy.MinPatients, 1, step), step);
    }

    /// <summary>
    /// Gets the range for a study. A hospital that relies on the patients of the others names its own number, which its first update
    /// would tell, so that each can count the patients in the sum.
    /// </summary>
    /// <param name="fewest">Number of training patients in the smallest split.</param>
    internal static (long Least, long Most) GetReportedPatients(SitePolicy policy, StudyProtocol protocol, long fewest, long patients) =>
        GetReportedPatients(policy, patients) is var range && CountsSum(policy, protocol) && fewest > 0
            ? (Math.Min(fewest, policy.MinPatients), range.Most) : range;

    /// <summary>Gets the reason why too few of an attempt's hospitals are confirmed; null if the policy is met.</summary>
    internal static string? OfAttempt(SitePolicy policy, AttemptState? attempt, ConfirmedKeys confirmed) =>
        policy.CountsConfirmedSites && attempt?.Sites.Count(s => confirmed.IsConfirmed(s.Key, s.Value)) is { } count
            && count < policy.MinSites
            ? CheckMin("updates.confirmedSites", "a roll call has confirmed", count, policy.MinSites, "hospitals of the sum")
                + ". Hold one: ./lamella site roll-call FOLDER" : null;

    /// <summary>Gets the reason why an attempt's guarantee rests on unconfirmed hospitals; null if the policy is met.</summary>
    internal static string? OfNoise(SitePolicy policy, StudyState study, SiteId site, ConfirmedKeys confirmed)
    {
        if (!policy.CountsConfirmedSites || study.Attempt is not { } attempt)
            return null;

        // A hospital that the attempt lacks counts as confirmed, because the others add its part of the noise.
        var certain = study.SummingSites
            .Where(other => !attempt.Sites.TryGetValue(other, out var key) || confirmed.IsConfirmed(other, key));
        if (NoiseReliance.Find(study.Plan, site, certain) is not { } reliance || reliance.Confirmed >= reliance.Needed)
            return null;

        var missing = Readable.Counted(reliance.Needed - reliance.Confirmed, "hospital");
        return $"updates.confirmedSites: differential privacy needs the noise of {missing} that no roll call has confirmed. "
            + "Hold one: ./lamella site roll-call FOLDER";
    }

    /// <summary>Gets the reason why a run does not belong to the approved protocol; null when it does.</summary>
    public static string? OfRun(StudyState study, RunId run) =>
        study.Protocol.Seeds.Contains(run.Seed) ? null : $"its seed {run.Seed} is not in the approved protocol";

    /// <summary>Gets the reason why an update may not leave, whoever approved its study; null when it may.</summary>
    public static string? OfUpdate(SitePolicy policy, StudyState study, int round, UpdateMade update) =>
        CheckUpdate(policy, study.Protocol, round > 0 ? update.Steps : 0, update.Samples) ?? OfSize(policy, update.Bytes);

    /// <summary>Gets the reason why a file is too large to leave; null when it may.</summary>
    internal static string? OfSize(SitePolicy policy, long bytes) =>
        bytes > policy.MaxUpdateBytes ? CheckMax("updates.roundBytes", "the update has", bytes, policy.MaxUpdateBytes, "bytes") : null;

    /// <summary>Gets whether work may start at a local time of day.</summary>
    public static bool IsWorkingTime(SitePolicy policy, TimeOnly now) =>
        policy is not { WorkFrom: { } from, WorkUntil: { } until } || from == until || now.IsBetween(from, until);

    private static IEnumerable<string> OfRequest(SitePolicy policy, string coordinator, string name, string hash, string purpose)
    {
        if (!Fits(policy.Coordinators, coordinator))
            yield return $"coordinators: {coordinator} is not in the list";
        if (!Fits(policy.Studies, name) && !Fits(policy.Studies, hash))
            yield return $"studies: '{name}' is not in the list";
        if (!Fits(policy.Purposes, purpose))
            yield return $"purposes: '{purpose}' is not in the list";
    }

    internal static bool Fits(ImmutableArray<string> allowed, string text) => allowed.Any(pattern =>
        pattern == text
            || (pattern.Contains('*') && Regex.IsMatch(text, $@"\A{Regex.Escape(pattern).Replace(@"\*", ".*", StringComparison.Ordinal)}\z",
                RegexOptions.Singleline | RegexOptions.CultureInvariant | RegexOptions.NonBacktracking)));
}
