using System.CommandLine;

namespace Lamella.Site;

/// <summary>
/// <c>site reject|revoke|request-change FOLDER STUDY --by NAME --reason WHY</c>: signs an answer; the site may be stopped.
/// </summary>
internal static class SiteAnswerVerb
{
    public static Command Create(string verb, string words, StudyAnswerKind kind)
    {
        var folder = SiteVerb.Folder();
        var study = SiteVerb.Study();
        var by = new Option<string>("--by") { Description = "Your name; stored in the ledger.", Required = true };
        var reason = new Option<string>("--reason") { Description = "The reason; stored in the ledger.", Required = true };
        var command = new Command(verb, words) { folder, study, by, reason };
        var now = kind switch
        {
            StudyAnswerKind.Refuse => "does not take part",
            StudyAnswerKind.RequestChange => "asks for a change",
            _ => "no longer takes part",
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var place = parsed.GetRequiredValue(folder);
            var (hash, name) = await SiteVerb.FindStudyAsync(place, parsed.GetRequiredValue(study), cancellation);
            var answer =
                new StudyAnswer { Study = hash, Kind = kind, By = parsed.GetRequiredValue(by), Reason = parsed.GetRequiredValue(reason) };
            var isSent = true;
            await SiteVerb.DoAsync(place, "answers", answer, people =>
            {
                isSent = false;
                return people.AnswerAsync(answer, Environment.UserName, cancellation);
            }, cancellation);
            parsed.InvocationConfiguration.Output.WriteLine(
                $"This site {now} in {name}.{(isSent ? "" : " The site is not running; it sends the signed answer when it starts.")}");
            return 0;
        });
        return command;
    }
}
