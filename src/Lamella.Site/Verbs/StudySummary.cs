using static Lamella.Federation.Readable;
using static Lamella.Site.NumberText;

namespace Lamella.Site;

/// <summary>Summarises what a study needs from a hospital, for people to read before they sign.</summary>
internal static class StudySummary
{
    /// <param name="review">The information behind the approval.</param>
    /// <param name="answer">The approval to be signed.</param>
    public static void Write(SiteStatus status, SiteStudy asked, StudyReview review, StudyAnswer answer, TextWriter output)
    {
        output.WriteLine($"Study {asked.Name} ({Readable.Hash(asked.Study)}), proposed by {EventDescriber.Plain(asked.ProposedBy)}");
        foreach (var (what, words) in Describe(status.Site, status.Federation, asked, review, answer.Metrics))
            Line(what, words);
        Line("until", answer.Expires is { } end ? $"{DateTimeOffset.FromUnixTimeMilliseconds(end).AddDays(-1):yyyy-MM-dd}"
            : "you revoke it. Revoking stops the work at once, but does not remove what models have already learned");
        Line("signed", $"{EventDescriber.Plain(answer.By)}, {EventDescriber.Plain(answer.Role)}: this name and role stay in the ledger "
            + "permanently, and every hospital has a copy");

        void Line(string what, string words) => output.WriteLine($"  {what,-8}  {words}");
    }

    /// <summary>Describes the study in lines with a heading; an empty heading continues the one above.</summary>
    /// <param name="metrics">The allowed metrics.</param>
    public static List<(string What, string Words)> Describe(string site, string federation, SiteStudy asked, StudyReview review,
        ImmutableArray<string> metrics)
    {
        var lines = new List<(string, string)>();
        var protocol = asked.ReadProtocol();
        var runs = protocol.Strategies.Sum(s => FoldFits.CountTrainedRuns(protocol, s.Name));
        var rounds = protocol.Strategies.Max(s => RunLength.RoundsOfSite(protocol, s));
        var others = protocol.Sites.Select(s => s.Id.Value).Where(s => s != site).Order(StringComparer.Ordinal).ToList();
        var isTraining = !protocol.IsEvaluation && protocol.MainSites.Any(s => s.Value == site);
        if (asked.Against is { } against)
            Line("POLICY", $"forbids this study, so an approval will be refused: {EventDescriber.Plain(against)}");
        Line("title", EventDescriber.Plain(protocol.Title));
        Line("question", protocol.Question.Length > 0 ? EventDescriber.Plain(protocol.Question) : "not stated");
        Line("purpose", EventDescriber.Plain(review.Purpose));
        Line("run by", $"the coordinator of federation '{EventDescriber.Plain(federation)}' at {review.Coordinator}");
        Line("with", others.Count == 0 ? "no other hospital" : string.Join(", ", others));
        Line("data", $"cohort '{review.Cohort}', {DescribePatients(protocol, review)}; slides, tables and ids stay here, and the study "
            + "can read only this cohort's files");
        if (UpdateWords.Describe(protocol) is { } update)
            Line("updates", EventDescriber.Plain(update));
        if (protocol.Include is { } criteria)
            Line("includes", EventDescriber.Plain(string.Join("; ", criteria.Select(c => c.Describe()))));
        Line("reads", string.Join(", ", protocol.Dictionary.Select(v => EventDescriber.Plain(v.Meaning.Length > 0
            ? $"{v.Name} ({v.Meaning})" : v.Name)).Concat(protocol.Inputs.Bags is null ? [] : ["features from slides"])));
        if (protocol.Plan.CoversAll)
            return [.. lines, .. DescribeGuarantee(protocol, new SiteId(site), review, metrics)];
        if (protocol.IsEvaluation)
        {
            Line("trains", $"nothing: it tests the finished model {Readable.Hash(protocol.Start!.Model)}, which the site checks");
            Line("leaves", $"results of this test only{DescribeTotals(protocol, new SiteId(site))}");
        }
        else if (!isTraining)
        {
            Line("trains", "nothing: it tests the models that the other hospitals have trained");
            Line("leaves", $"results of these tests only{DescribeTotals(protocol, new SiteId(site))}");
        }
        else
        {
            Line("leaves", (protocol.Models is null
                    ? $"after each round, an update of the model ({Counted(UpdateLayout.Parameters(protocol), "number")}"
                        + (protocol.Split is CrossValidation ? $" for each of {FoldFits.Count(protocol)} fits" : "")
                        + $"); {Counted(runs, "run")} of {Counted(rounds, "round")}, "
                    : "after each round, an update of one of these models; ")
                + $"{Readable.Bytes(RunLength.BytesOfSite(protocol))} of updates in total");
            foreach (var model in protocol.Models ?? [])
                Line("", EventDescriber.Plain(ModelWords.DescribeRelease(protocol.ForModel(model.Name))));
            if (protocol.NeedsSums)
                Line("", "before training, sums over all patients, which bring the inputs to one scale"
                    + (protocol.Inputs.HasExactSums ? "" : "; they have noise"));
            if (protocol.Plan.CountsCodes)
                Line("", "before training, and changed a little at random: how often each code occurs, to leave out rare ones"
                    + (protocol.Analyses is null ? ", and sums for the report's table of patients (shares, means, spreads, missing values)"
                    : ""));
            if (protocol.Analyses is not null)
                Line("", protocol.Plan.CoversTests
                    ? "after training, with the noise of the guarantee: counts of test patients for the report's figures"
                    : "after training, with noise: counts and sums for the report's figures, curves and table of patients"
                    + (protocol.Plan.HasTotals ? "" : "; they have no masks, and stand under this hospital's name"));
        }

        if (AuditTexts.DescribeAnalyses(protocol) is { } analyses)
            Line("", EventDescriber.Plain(analyses));

        Line("", metrics.IsEmpty ? "no metrics about patients"
            : $"metrics, each based on at least {Counted(protocol.Reporting.MinimumCell, "patient")} of each class: "
                + string.Join("; ", metrics.Select(metric => $"{SiteMetrics.Describe(metric)} ({metric})")));
        if (isTraining)
        {
            Line("", DescribeReportedPatients(protocol, review));
            Line("sees it", Disclosure.DescribeAt(protocol, new SiteId(site)));
            if (review.MaxPatients > 0 && PolicyReader.ParseOrThrow(review.Policy, SiteFolder.PolicyName) is var policy
                && review.MaxPatients < policy.MinPatients && PolicyObjections.CountsSum(policy, protocol))
                Line("", "so few patients are hidden only by those of the other hospitals: these must be real, and must not cooperate "
                    + "with the coordinator");
        }
        else
        {
            Line("sees it", Disclosure.DescribeAt(protocol, new SiteId(site)));
        }
        Line("", DescribeUnmasked(protocol));
        IEnumerable<string?> ofTraining = review.MaxPatients == 0 ? [] : [AuditTexts.DescribeRebuilt(protocol, review.Leak),
            .. AuditTexts.DescribeMembership(protocol, review.Membership, isOneHospital: true),
            AuditTexts.DescribeOutcomes(review.Membership)];
        foreach (var (i, line) in ofTraining.OfType<string>().Append(TallyTexts.SummariseRisk(protocol, new SiteId(site))).Index())
            Line(i == 0 ? "risks" : "", line);
        return lines;

        void Line(string what, string words) => lines.Add((what, words));
    }

    /// <summary>Says how many patients a study uses in all.</summary>
    public static string CountPatients(StudyProtocol protocol, StudyReview review) => review.Remaining is { } remaining
        ? $"{Counted(remaining, "patient")}, not counting {Number(review.Withdrawn)} who withdrew consent"
        : Counted(review.Patients.Max(s => protocol.Split is CrossValidation ? Math.Max(s.Train, s.Test) : s.Train + s.Test), "patient");

    /// <summary>Describes the patients that a study uses.</summary>
    public static string DescribePatients(StudyProtocol protocol, StudyReview review)
    {
        // The sets were drawn with the excluded patients, so their sizes would contradict the total.
        if (review.Remaining is not null)
            return CountPatients(protocol, review);
        var (least, most) = (review.Patients.Min(s => s.Test), review.Patients.Max(s => s.Test));
        if (protocol.Split is CrossValidation { TestSet: true } && review.MaxPatients > 0)
        {
            // All patients are tested: those who train in their folds, and the others by the released model.
            var use = protocol.Plan.CoversAll ? "training" : "training and cross-validation";
            return $"{CountPatients(protocol, review)}: {Number(review.MaxPatients)} for {use}, and "
                + $"{Number(most - review.MaxPatients)} in the test set";
        }
        if (protocol.Plan.CoversAll && review.MaxPatients > 0)
            return $"{Counted(review.MaxPatients, "patient")}: all for training, and each is tested without her own outcome";
        var isDrawnAgain = review.Patients.Length > 1 && protocol.Split is SeededSplit { Seed: null } or FoldSplit;
        var training = review.MaxPatients == 0 ? "" : $"{CountPatients(protocol, review)}: "
            + $"{Range(review.MinPatients, review.MaxPatients)} for training and ";
        return (protocol.Split is CrossValidation && review.MaxPatients > 0
                ? $"{Counted(review.MaxPatients, "patient")}: all for training, and each is tested by a fit on others (cross-validation)"
                : $"{training}{Range(least, most)} for testing{(isDrawnAgain ? ", drawn again for each run" : "")}")
            + (review.MinTrained < review.MinPatients
                ? $"; updates rest on at least {Number(review.MinTrained.Value)} of the training patients, the others are for validation"
                : "");

        static string Range(long least, long most) =>
            least == most ? Counted(most, "patient") : $"{Number(least)} to {Number(most)} patients";
    }

    /// <summary>Says what leaves, who sees it and which risks remain, where a guarantee covers all of it.</summary>
    private static IEnumerable<(string What, string Words)> DescribeGuarantee(StudyProtocol protocol, SiteId site, StudyReview review,
        ImmutableArray<string> metrics)
    {
        var forReport = metrics.Contains(SiteMetrics.Analyses)
            ? $"sums for the model's accuracy, with the noise of the guarantee ({SiteMetrics.Analyses})"
            : $"for the model's accuracy only noise, because '{SiteMetrics.Analyses}' is not approved";
        if (protocol.MainSites.Contains(site))
        {
            yield return ("leaves", $"sums for one regression in {PrivateRegression.Rounds} rounds, with the noise of the guarantee; "
                + $"{Readable.Bytes(RunLength.BytesOfSite(protocol))} in total");
            yield return ("", forReport);
            yield return ("", DescribeReportedPatients(protocol, review));
        }
        else
        {
            yield return ("trains", "nothing: it tests the model that the other hospitals have trained");
            yield return ("leaves", forReport);
        }

        if (metrics.Contains(SiteMetrics.TileCounts))
            yield return ("", $"{SiteMetrics.Describe(SiteMetrics.TileCounts)}, once a steward signs them ({SiteMetrics.TileCounts})");
        yield return ("sees it", Disclosure.DescribeAt(protocol, site));
        yield return ("", DescribeUnmasked(protocol));
        yield return ("risks", $"The study has epsilon {protocol.Plan.Guarantee!.Epsilon}. {Disclosure.DescribeGuarantee(protocol)}");
        yield return ("", CoveredTexts.Outside);
    }

    private static string DescribeUnmasked(StudyProtocol protocol)
    {
        var seen = AuditTexts.DescribeUnmasked(protocol);
        return $"all members see, {char.ToLowerInvariant(seen[0])}{seen[1..]}";
    }

    /// <summary>Says what a hospital that only tests sends beside its results.</summary>
    private static string DescribeTotals(StudyProtocol protocol, SiteId site)
    {
        if (protocol.Analyses is null)
            return "";
        if (HeldOutTexts.IsAlone(protocol, site))
            return ", with counts and sums for the report, which have noise and which all members can read";
        if (protocol.Plan.HasFullTally)
            return ", with a key for masks, and masked counts and sums for the report's figures, curves and table of patients";
        return ", with counts and sums for the report, which have noise but no masks and stand under this hospital's name";
    }

    private static string DescribeReportedPatients(StudyProtocol protocol, StudyReview review)
    {
        var policy = PolicyReader.ParseOrThrow(review.Policy, SiteFolder.PolicyName);
        var (least, most) = PolicyRules.GetReportedPatients(
            policy, protocol, review.MinTrained ?? review.MinPatients, review.GetReportedPatients(protocol.Plan));
        if (protocol.Plan.CoversAll)
            return $"the number of training patients, with noise and rounded up to {Number(most)}; the policy's minimums apply to that";
        return $"the number of training patients: at first only that it is {Number(least)} to {Number(most)}, and during training "
            + (protocol.Plan.RoundsCounts ? "with noise, and rounded up" : "exactly")
            + (review.Withdrawn > 0 ? "; this number still counts those who withdrew consent" : "");
    }
}
