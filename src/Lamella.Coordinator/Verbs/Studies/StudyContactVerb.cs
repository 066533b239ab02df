using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>study contact ADDRESS --at FOLDER</c>: names where a researcher hears of her questions and studies.</summary>
internal static class StudyContactVerb
{
    public static Command Create()
    {
        var address = new Argument<string>("address") { Description = "Your e-mail addresses, separated by commas; '' for none." };
        var at = StudyVerbOptions.Coordinator();
        var by = StudyVerbOptions.By();
        by.Description = "The name under which you ask and propose. A console takes that of your account.";
        var command = new Command("contact", "Get an e-mail about answers, refusals, stalls and results.") { address, at, by };
        command.SetAction(async (parsed, cancellation) =>
        {
            var place = parsed.GetRequiredValue(at);
            using var client = StudyVerbOptions.CreateClient(place);
            var name = StudyVerbOptions.RequireName(parsed.GetValue(by), place);
            await client.SetContactAsync(new ContactRequest(parsed.GetRequiredValue(address), name), cancellation);
            var hasServer = File.Exists(CoordinatorFolder.Open(place).MailSettings);
            var limit = hasServer ? "" : " The coordinator has no mail server yet, so nothing is sent.";
            parsed.InvocationConfiguration.Output.WriteLine($"Your contact is saved.{limit}");
        });
        return command;
    }
}
