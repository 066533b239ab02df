using System.CommandLine;

namespace Lamella.Site;

/// <summary>
/// <c>site approve FOLDER STUDY --cohort NAME --by NAME --role ROLE</c>: shows what the study needs, and signs after a confirmation at the
/// terminal. Without a terminal, <c>--yes --dossier HASH</c> names the dossier that was read (<c>site review</c>).
/// </summary>
internal static class SiteApproveVerb
{
    public const string OwnModelOption = "--send-own-model";

    public static Command Create()
    {
        var (folder, study) = (SiteVerb.Folder(), SiteVerb.Study());
        var cohort = new Option<string>("--cohort") { Description = "The cohort for the study (see site cohort add).", Required = true };
        var by = new Option<string>("--by") { Description = "Your name; stored in the ledger.", Required = true };
        var role =
            new Option<string>("--role") { Description = "Your role at the hospital, for example \"data steward\".", Required = true };
        var expires =
            new Option<DateOnly?>("--until") { Description = "Last day of the approval, YYYY-MM-DD (UTC); default: until you revoke it." };
        var without = new Option<string[]>("--without")
        {
            Description = "Metrics that you do not allow, of those that the study requests.",
            AllowMultipleArgumentsPerToken = true
        };
        var ownModel = new Option<bool>(OwnModelOption)
        {
            Description = "Let the study's other hospitals test the model that this hospital trains alone. It is encrypted for them."
        };
        var dossier = new Option<string?>("--dossier")
        {
            Description = "Hash of the dossier that you read, from 'site review'; if anything has changed since, nothing is signed."
        };
        var yes = new Option<bool>("--yes") { Description = "Do not ask before signing; needs --dossier." };
        var command = new Command("approve", "Approve a study. Shows what it needs from this hospital, and asks before it signs.")
        {
            folder, study, cohort, by, role, expires, without, ownModel, dossier, yes
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var end = StudyAnswer.GetExpiry(parsed.GetValue(expires), TimeProvider.System);
            var (place, output) = (parsed.GetRequiredValue(folder), parsed.InvocationConfiguration.Output);
            using var client = SiteVerb.Ask(place);
            var status = await client.GetSiteAsync(cancellation);
            var asked = SiteVerb.StudyNamed(status, parsed.GetRequiredValue(study));
            var current = await client.PostAsync<SiteDossier>("dossiers", new ReviewRequest(asked.Study, parsed.GetRequiredValue(cohort)),
                cancellation);
            var review = current.Review;
            var allowed = Allowed(asked, parsed.GetValue(without) ?? []);
            var answer = new StudyAnswer
            {
                Study = asked.Study,
                Kind = StudyAnswerKind.Approve,
                By = parsed.GetRequiredValue(by),
                Role = parsed.GetRequiredValue(role),
                Metrics = MissingMetrics.LimitConsent(current.ReadProtocol(), current.Site, allowed),
                SendsOwnModel = parsed.GetValue(ownModel),
                Expires = end,
                Cohort = review.Cohort,
                Dossier = parsed.GetValue(dossier) ?? review.Hash,
            };
            StudySummary.Write(status.Federation, current, answer, output);
            SiteVerb.WarnOfLostRecords(status, output);
            if (!(parsed.GetValue(yes) ? parsed.GetValue(dossier) is not null
                : SiteVerb.Confirms($"Sign this as {answer.By}, {answer.Role}?", output)))
            {
                output.WriteLine(
                    "Nothing was signed. Without a terminal, read the dossier first, then approve with its hash: ./lamella site "
                    + $"review {ShellWord.Quote(place)} {status.GetArgument(asked)} --cohort {review.Cohort} --out dossier");
                return 1;
            }

            // A1 answer
            var isInForce = await client.AnswerAsync(answer, cancellation);
            var signed = SiteVerb.StudyNamed(await client.GetSiteAsync(cancellation), asked.Study);
            var part = signed.WhyNot ?? signed.Restriction ?? "takes part";
            output.WriteLine(isInForce
                ? $"Approved: {status.Site} {part}. You can revoke this at any time: ./lamella site revoke "
                    + $"{ShellWord.Quote(place)} {status.GetArgument(asked)} --by NAME --reason WHY"
                : "First approval saved. This hospital's policy requires two people: another person must approve the same, with their own "
                    + "account.");
            return 0;
        });
        return command;
    }

    private static ImmutableArray<string> Allowed(SiteStudy study, IReadOnlyCollection<string> without) =>
        without.FirstOrDefault(w => !study.Metrics.Contains(w)) is { } unknown
            ? throw new LamellaException(ErrorCodes.UsageWrong, $"The study does not request the metric '{unknown}'.",
                $"It requests: {string.Join(", ", study.Metrics)}.")
            : [.. study.Metrics.Where(m => !without.Contains(m))];
}
