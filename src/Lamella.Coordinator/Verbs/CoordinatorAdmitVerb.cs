using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>coordinator admit FOLDER SITE</c>: admits a site that has joined, if the six words match.</summary>
internal static class CoordinatorAdmitVerb
{
    public static Command Create()
    {
        var folder = CoordinatorVerb.Folder();
        var site = new Argument<string>("site") { Description = "The site." };
        var words = new Argument<string[]>("words")
        {
            Description = "The six words; if missing, the command asks for them or reads them from standard input.",
            Arity = ArgumentArity.ZeroOrMore
        };
        var command = new Command("admit",
            "Admit a site that has joined: enter the six words that the hospital reads out to you by telephone.") { folder, site, words };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = CoordinatorVerb.CreateClient(parsed.GetRequiredValue(folder));
            var name = parsed.GetRequiredValue(site);
            var read = parsed.GetValue(words) is { Length: > 0 } typed ? string.Join(' ', typed)
                : ConsoleInput.ReadLine($"The six words that {name} reads out");
            await client.AdmitAsync(new AdmissionRequest(name, read), cancellation);
            parsed.InvocationConfiguration.Output.WriteLine($"{name} is admitted.");
        });
        return command;
    }
}
