namespace Lamella.Consoles.Tests;

public sealed class MailRefusalTests : MailedTests
{
    private string SettingsFile => Path.Combine(CoordinatorFolder, "mail.json");

    [Fact]
    public async Task A_relay_is_saved_only_once_it_has_taken_a_test_message()
    {
        await Server.StartRelayAsync();
        var relay = Server.Settings with { User = null, PasswordFile = null };
        var setup = new MailSetup(Lamella.Coordinator.CoordinatorFolder.Open(CoordinatorFolder));

        await Assert.ThrowsCodeAsync(ErrorCodes.MailFailed,
            () => setup.ChangeAsync(relay, password: null, "unknown@hub.test", CancellationToken.None), "550 No such mailbox");
        Assert.False(File.Exists(SettingsFile));

        await MailAsync("--host", relay.Host, "--port", $"{relay.Port}", "--from", relay.From, "--authority", relay.AuthorityFile!,
            "--greeting", "lamella.hub.test");
        await Server.ExpectAsync($"{Researcher} Lamella can send e-mail");
        Assert.Equal(1, Server.CountAttempts($"{Researcher} from lamella.hub.test"));

        await NameContactsAsync();
        await Server.ExpectAsync($"{Steward} A study waits for north");
        Assert.Equal(0, Server.CountAttempts("login"));
    }

    [Fact]
    public async Task A_wrong_password_is_tried_once_also_over_a_restart_and_the_right_one_resumes()
    {
        await Server.StartAsync();
        await NameContactsAsync();
        var file = PathOf("c", "password");
        await File.WriteAllTextAsync(file, "another password");
        Server.Serve(CoordinatorFolder, Server.Settings with { PasswordFile = file });
        await SeeHealthAsync("refuses the login");

        await RestartCoordinatorAsync(() => Task.CompletedTask);
        await PassAsync(TimeSpan.FromHours(1));
        await SeeHealthAsync("refuses the login");
        Assert.Equal(1, Server.CountAttempts("wrong login"));

        await File.WriteAllTextAsync(file, Server.Settings.ReadPassword());
        await Server.ExpectAsync($"{Steward} A study waits for north");
        Assert.Equal(1, Server.CountAttempts("wrong login"));
    }

    [Fact]
    public async Task A_permanent_refusal_is_repeated_only_after_a_test_message_and_a_temporary_one_by_itself()
    {
        await Server.StartAsync();
        await SiteAsync("contacts", "--steward", "unknown@north.test, busy@north.test");
        Server.Serve(CoordinatorFolder);
        await SeeHealthAsync("refuses a message to unknown@north.test: 550");

        await PassAsync(TimeSpan.FromMinutes(6));
        await Eventually.HoldsAsync(() => Server.CountAttempts("busy@") == 2);
        Assert.Equal(1, Server.CountAttempts("unknown@"));

        await MailAsync();
        await Eventually.HoldsAsync(() => Server.CountAttempts("unknown@") == 2);
    }

    private Task<string> MailAsync(params string[] options) =>
        Terminal.DoAsync(["coordinator", "mail", CoordinatorFolder, Researcher, .. options]);
}
