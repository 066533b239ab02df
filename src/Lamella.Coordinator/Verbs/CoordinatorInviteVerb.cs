using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>coordinator invite FOLDER SITE</c>: creates a join code for a hospital.</summary>
internal static class CoordinatorInviteVerb
{
    public static Command Create()
    {
        var folder = CoordinatorVerb.Folder();
        var site = new Argument<string>("site") { Description = "Name of the site, as in protocols." };
        var replace = new Option<bool>("--replace")
        {
            Description = "Allow a name that has joined before. If the code is used with a new key, the coordinator refuses the old key "
                + "from the admission on."
        };
        var command = new Command("invite",
            "Create a join code for a site. It can be used once, and replaces an older code.") { folder, site, replace };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = CoordinatorVerb.CreateClient(parsed.GetRequiredValue(folder));
            var made = await client.InviteAsync(
                new InviteRequest(parsed.GetRequiredValue(site), parsed.GetValue(replace)), cancellation);
            var output = parsed.InvocationConfiguration.Output;
            output.WriteLine(made.Code);
            output.WriteLine();
            output.WriteLine(
                $"This code is for {made.Site}, valid once and for {made.Hours:0} hours. Send it like a password. The hospital gives "
                + "it to its bundle's setup.sh, or runs: ./lamella site join FOLDER");
            output.WriteLine("The site then shows six words. Ask the hospital to read them out by telephone, and enter them: ./lamella "
                + $"coordinator admit {ShellWord.Quote(parsed.GetRequiredValue(folder))} {made.Site}");
            if (made.Warning is not null)
                parsed.InvocationConfiguration.Error.WriteLine($"Warning: {made.Warning}");
        });
        return command;
    }
}
