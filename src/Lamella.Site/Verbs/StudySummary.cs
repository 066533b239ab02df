using static Lamella.Federation.Readable;
using static Lamella.Site.NumberText;

namespace Lamella.Site;

/// <summary>Summarises what a study needs from a hospital, for people to read before they sign.</summary>
internal static class StudySummary
{
    /// <param name="answer">The approval to be signed.</param>
    public static void Write(string federation, SiteDossier dossier, StudyAnswer answer, TextWriter output)
    {
        var asked = dossier.Study;
        output.WriteLine($"Study {asked.Name} ({Readable.Hash(asked.Study)}), proposed by {EventDescriber.Plain(asked.ProposedBy)}");
        BriefWriter.Write(dossier.GetBrief(), output);
        output.WriteLine("In detail");
        foreach (var (what, words) in Describe(federation, dossier, answer.Metrics))
            Line(what, words);
        foreach (var choice in dossier.Situation.Protections.OrderByDescending(choice => choice.IsChosen))
        {
            var heading = choice.IsChosen ? "chosen" : "other";
            foreach (var (index, line) in choice.ListLines().Index())
                Line(index == 0 ? heading : "", line);
        }

        if (answer.SendsOwnModel)
            Line("model", "this hospital's own model goes to the study's other hospitals");
        else if (dossier.OffersOwnModel())
            Line("model", $"this hospital's own model stays here; to let the others test it, add {SiteApproveVerb.OwnModelOption}");
        Line("until", answer.Expires is { } end ? $"{DateTimeOffset.FromUnixTimeMilliseconds(end).AddDays(-1):yyyy-MM-dd}"
            : "you revoke it. Revoking stops the work at once, but does not remove what models have already learned");
        Line("signed", $"{EventDescriber.Plain(answer.By)}, {EventDescriber.Plain(answer.Role)}: this name and role stay in the ledger "
            + "permanently, and every hospital has a copy");

        void Line(string what, string words) => output.WriteLine($"  {what,-8}  {words}");
    }

    /// <summary>Describes the study in lines with a heading; an empty heading continues the one above.</summary>
    /// <param name="metrics">The allowed metrics.</param>
    public static List<(string What, string Words)> Describe(string federation, SiteDossier dossier, ImmutableArray<string> metrics)
    {
        var asked = dossier.Study;
        var review = dossier.Review;
        var lines = new List<(string, string)>();
        var protocol = asked.ReadProtocol();
        var others = protocol.Sites.Select(s => s.Id.Value).Where(s => s != dossier.Site.Value).Order(StringComparer.Ordinal).ToList();
        if (asked.Against is { } against)
            Line("POLICY", $"forbids this study, so an approval will be refused: {EventDescriber.Plain(against)}");
        foreach (var change in asked.Version?.Changes ?? [])
            Line("CHANGED", EventDescriber.Plain($"{change.What}: '{change.Old}' is now '{change.New}'"));
        Line("title", EventDescriber.Plain(protocol.Title));
        Line("question", protocol.Question.Length > 0 ? EventDescriber.Plain(protocol.Question) : "not stated");
        Line("purpose", EventDescriber.Plain(review.Purpose));
        Line("run by", $"the coordinator of federation '{EventDescriber.Plain(federation)}' at {review.Coordinator}");
        Line("with", others.Count == 0 ? "no other hospital" : string.Join(", ", others));
        Line("data", $"cohort '{review.Cohort}', {DescribePatients(protocol, review)}; slides, tables and ids stay here, and the study "
            + "can read only this cohort's files");
        if (UpdateWords.Describe(protocol) is { } update)
            Line("retrains", EventDescriber.Plain(update));
        if (protocol.Include is { } criteria)
            Line("includes", EventDescriber.Plain(string.Join("; ", criteria.Select(c => c.Describe()))));
        Line("reads", string.Join(", ", protocol.Dictionary.Select(v => EventDescriber.Plain(v.Meaning.Length > 0
            ? $"{v.Name} ({v.Meaning})" : v.Name)).Concat(protocol.Inputs.Bags is null ? [] : ["features from slides"])));
        foreach (var term in protocol.GetTexts(dossier.Site).ListTerms(GetFacts(protocol, dossier, metrics)))
            Line(term.Name, EventDescriber.Plain(term.Words));
        foreach (var condition in protocol.GetTexts(dossier.Site).ListConditions(dossier.Site, dossier.Situation))
            Line("", condition.Words);
        return lines;

        void Line(string what, string words) => lines.Add((what, words));
    }

    /// <summary>Says how many patients a study uses in all.</summary>
    public static string CountPatients(StudyProtocol protocol, StudyReview review) => review.Remaining is { } remaining
        ? $"{Counted(remaining, "patient")}, not counting {Number(review.Withdrawn)} who withdrew consent"
        : Counted(CountDrawn(protocol, review), "patient");

    /// <summary>Describes the patients that a study uses.</summary>
    public static string DescribePatients(StudyProtocol protocol, StudyReview review)
    {
        // The sets may have been drawn with the excluded patients, so their sizes would contradict the total.
        if (review.Remaining is not null)
            return CountPatients(protocol, review);
        var (least, most) = (review.Patients.Min(s => s.Test), review.Patients.Max(s => s.Test));
        if (protocol.Split is CrossValidation { TestSet: true } && review.MaxPatients > 0)
        {
            // All patients are tested: those who train in their folds, and the others by the released model.
            var use = protocol.Texts.NameTrainingUse();
            return $"{CountPatients(protocol, review)}: {Number(review.MaxPatients)} for {use}, and "
                + $"{Number(most - review.MaxPatients)} in the test set";
        }
        var validation = review.MinTrained < review.MinPatients
            ? $"; updates rest on at least {Number(review.MinTrained.Value)} of the training patients, the others are for validation"
            : "";
        if (protocol.Split is CrossValidation && review.MaxPatients > 0)
        {
            var test = protocol.Texts.DescribeFolds(validation);
            return $"{Counted(review.MaxPatients, "patient")}: all for training, and each is tested {test}";
        }

        var isDrawnAgain = review.Patients.Length > 1 && protocol.Split is SeededSplit { Seed: null } or FoldSplit;
        var training = review.MaxPatients == 0 ? "" : $"{CountPatients(protocol, review)}: "
            + $"{Range(review.MinPatients, review.MaxPatients)} for training and ";
        return $"{training}{Range(least, most)} for testing{(isDrawnAgain ? ", drawn again for each run" : "")}{validation}";

        static string Range(long least, long most) =>
            least == most ? Counted(most, "patient") : $"{Number(least)} to {Number(most)} patients";
    }

    private static long CountDrawn(StudyProtocol protocol, StudyReview review) =>
        review.Patients.Max(s => protocol.Split is CrossValidation ? Math.Max(s.Train, s.Test) : s.Train + s.Test);

    private static ApprovalFacts GetFacts(StudyProtocol protocol, SiteDossier dossier, ImmutableArray<string> metrics)
    {
        var review = dossier.Review;
        var policy = dossier.ReadPolicy();
        var trains = review.MaxPatients > 0;
        var most = trains ? review.GetReportedPatients(protocol.Plan) : 0;
        return new ApprovalFacts(dossier.Site, metrics, review.GetTrial(), dossier.Situation)
        {
            Reported = PolicyRules.GetReportedPatients(policy, protocol, review.MinTrained ?? review.MinPatients, most),
            HasWithdrawals = review.Remaining < CountDrawn(protocol, review),
            ReliesOnOthers = trains && review.MaxPatients < policy.MinPatients && PolicyObjections.CountsSum(policy, protocol),
        };
    }
}
