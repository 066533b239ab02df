using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site contacts FOLDER</c>: shows or changes whom the coordinator tells when a study waits.</summary>
internal static class SiteContactsVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var steward = CreateOption("--steward", "questions and signatures");
        var pathologist = CreateOption("--pathologist", "tissue reviews");
        var administrator = CreateOption("--administrator", "a site that has stopped");
        var command = new Command("contacts", "Show or name the people whom the coordinator tells when a study waits for this hospital.")
        {
            folder, steward, pathologist, administrator,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = SiteVerb.Ask(parsed.GetRequiredValue(folder));
            var contacts = await client.GetAsync<HospitalContacts>(ContactService.Route, cancellation);
            var wanted = new HospitalContacts(
                parsed.GetValue(steward) ?? contacts.Steward,
                parsed.GetValue(pathologist) ?? contacts.Pathologist,
                parsed.GetValue(administrator) ?? contacts.Administrator);
            if (wanted != contacts)
                contacts = await client.PostAsync<HospitalContacts>(ContactService.Route, wanted, cancellation);

            foreach (var role in new[] { ContactRole.Steward, ContactRole.Pathologist, ContactRole.Administrator })
                parsed.InvocationConfiguration.Output.WriteLine($"{role}: {string.Join(", ", contacts.List(role).DefaultIfEmpty("none"))}");
        });
        return command;
    }

    private static Option<string?> CreateOption(string name, string topic) =>
        new(name) { Description = $"E-mail addresses for {topic}, separated by commas; '' for none." };
}
