using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site approve-recipient FOLDER STUDY HOSPITAL --by NAME</c>: lets a further hospital test a study's models.</summary>
internal static class SiteRecipientVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var study = SiteVerb.Study();
        var recipient = new Argument<string>("hospital") { Description = "Short name of the hospital that receives the models." };
        var by = new Option<string>("--by") { Description = "Your name; stored in the ledger.", Required = true };
        const string Words =
            "Let a hospital without the agreement receive a study's models, to test them. A model can reveal its patients.";
        var command = new Command("approve-recipient", Words) { folder, study, recipient, by };
        command.SetAction(async (parsed, cancellation) =>
        {
            var place = parsed.GetRequiredValue(folder);
            var (hash, name) = await SiteVerb.FindStudyAsync(place, parsed.GetRequiredValue(study), cancellation);
            var answer = new StudyAnswer
            {
                Study = hash,
                Kind = StudyAnswerKind.ApproveRecipient,
                By = parsed.GetRequiredValue(by),
                Recipient = parsed.GetRequiredValue(recipient),
            };
            var isInForce = await SiteVerb.DoAsync(place, "answers", answer,
                people => people.AnswerAsync(answer, Environment.UserName, cancellation), cancellation);
            parsed.InvocationConfiguration.Output.WriteLine(isInForce
                ? $"This site lets {answer.Recipient} receive the models of {name}."
                : "This hospital's policy requires a second person, who must give the same command.");
        });
        return command;
    }
}
