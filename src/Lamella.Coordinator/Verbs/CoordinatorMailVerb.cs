using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>coordinator mail FOLDER ADDRESS</c>: sends a test message, and sets the mail server if one is named.</summary>
internal sealed class CoordinatorMailVerb
{
    private const int RelayPort = 25;

    private readonly Argument<string> folder = CoordinatorVerb.Folder();
    private readonly Argument<string> recipient = new("address") { Description = "Who gets the test message." };
    private readonly Option<string?> host = new("--host") { Description = "The server's name; default: test the saved settings." };
    private readonly Option<int?> port = new("--port") { Description = "Its port; default: 25, or 587 with --user." };
    private readonly Option<string?> sender = new("--from") { Description = "The sender's address." };

    private readonly Option<string?> user = new("--user")
    {
        Description = "The account, if the server needs one. The command asks for its password, or reads it from standard input.",
    };

    private readonly Option<string?> authority = new("--authority")
    {
        Description = "PEM file of the authority of the server's certificate; default: those of the system.",
    };

    private readonly Option<string?> greeting = new("--greeting")
    {
        Description = "The name with which the coordinator greets the server; default: that of its address.",
    };

    private Option[] Settings => [host, port, sender, user, authority, greeting];

    public static Command Create()
    {
        var verb = new CoordinatorMailVerb();
        var command = new Command("mail", "Send a test message. If it names a mail server and succeeds, the coordinator uses that one.")
        {
            verb.folder, verb.recipient,
        };
        foreach (var option in verb.Settings)
            command.Add(option);
        command.SetAction(verb.RunAsync);
        return command;
    }

    private async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        RootGuard.RequireOwner(parsed.GetRequiredValue(folder));
        var setup = new MailSetup(CoordinatorFolder.Open(parsed.GetRequiredValue(folder)));
        var address = parsed.GetRequiredValue(recipient);
        if (ReadSettings(parsed) is { } settings)
        {
            var password = settings.User is null ? null : ConsoleInput.ReadPassword($"Password of {settings.User}");
            await setup.ChangeAsync(settings, password, address, cancellation);
        }
        else
        {
            await setup.TestAsync(address, cancellation);
        }

        parsed.InvocationConfiguration.Output.WriteLine($"The mail server has taken a test message for {address}. See whether it arrives.");
    }

    /// <returns>Null if the command names no server.</returns>
    private MailSettings? ReadSettings(ParseResult parsed)
    {
        if (Settings.All(option => parsed.GetResult(option) is null))
            return null;
        if (parsed.GetValue(host) is not { } name || parsed.GetValue(sender) is not { } from)
            throw new LamellaException(ErrorCodes.UsageWrong, "New settings replace all saved ones.", "Add: --host NAME --from ADDRESS");

        var authorityFile = parsed.GetValue(authority);
        if (authorityFile is not null && !File.Exists(authorityFile))
            throw new LamellaException(ErrorCodes.FileMissing, $"File not found: '{authorityFile}'.", "Check the path of --authority.");

        var account = parsed.GetValue(user);
        var usualPort = account is null ? RelayPort : MailSettings.SubmissionPort;
        return new MailSettings
        {
            Host = name,
            Port = parsed.GetValue(port) ?? usualPort,
            From = from,
            User = account,
            AuthorityFile = authorityFile,
            Greeting = parsed.GetValue(greeting),
        };
    }
}
