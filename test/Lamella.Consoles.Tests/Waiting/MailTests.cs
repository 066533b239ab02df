namespace Lamella.Consoles.Tests;

public sealed class MailTests : MailedTests
{
    private const string Reason = "Case F-007 is too rare";

    [Fact]
    public async Task Each_hand_over_brings_one_plain_message_and_a_wait_one_reminder()
    {
        await BeginAsync();
        await PutQuestionAsync(QuestionTests.Question.Replace("Grade and response", @"""<b>Gr\u00fcn</b>\r\nBcc: x@hub.test\r\n.\r\n"""));
        await Server.ExpectAsync($"{Steward} A question waits for north");
        var message = Server.Read()[^1];
        Assert.EndsWith(": <b>Gr\u00fcn</b> Bcc: x@hub.test .", message.Subject);
        Assert.Contains("<b>Gr\u00fcn</b> Bcc: x@hub.test .", message.TextBody);
        Assert.Null(message.HtmlBody);
        Assert.Contains("lamella site questions FOLDER", message.TextBody);

        await SiteAsync("answer", "first", "--decline", Reason, "--by", "Steward");
        await Server.ExpectAsync($"{Researcher} north has declined your question");
        await PassAsync(TimeSpan.FromDays(3));
        await Server.ExpectAsync($"{Steward} Reminder", $"{Researcher} A study waits for north");

        // No second reminder comes with the next message.
        await PassAsync(TimeSpan.FromDays(35));
        await PutQuestionAsync(QuestionTests.Question.Replace("first", "second"));
        await Server.ExpectAsync($"{Steward} A question waits for north");
        await SiteAsync("request-change", "small", "--reason", Reason, "--by", "Steward");
        await Server.ExpectAsync($"{Researcher} north asks for a change");
        await SiteAsync("reject", "small", "--reason", Reason, "--by", "Steward");
        await Server.ExpectAsync($"{Researcher} north has declined your study");

        Assert.All(Server.Read(), sent => Assert.DoesNotContain("F-007", $"{sent.Subject} {sent.TextBody}"));
        var ledger = await SiteHost.RunAsync(agent => agent.ReadLedger().ToList());
        Assert.All(ledger, entry => Assert.DoesNotMatch($"north.test|{Researcher}", Encoding.UTF8.GetString(entry.Body.AsSpan())));
    }

    [Fact]
    public async Task A_failing_server_shows_in_the_health_and_a_restart_neither_loses_nor_repeats_a_message()
    {
        await NameContactsAsync();
        Server.Serve(CoordinatorFolder);
        await SeeHealthAsync("Connection refused");
        await PutQuestionAsync(QuestionTests.Question);
        await SiteAsync("answer", "first", "--decline", Reason, "--by", "Steward");
        await Eventually.HoldsAsync(() => Coordinator.State.Questions.Values.Single().CountAnswered() == 1);

        await RestartCoordinatorAsync(Server.StartAsync);
        await Server.ExpectAsync($"{Steward} A study waits for north", $"{Researcher} north has declined your question");
        await SeeHealthAsync("no message waits", HealthVerdict.Pass);

        await RestartCoordinatorAsync(() => SiteAsync("contacts", "--steward", $"unknown@north.test, {Steward}, deputy@north.test"));
        await SeeHealthAsync("refuses a message to unknown@north.test");
        await Server.ExpectAsync("deputy@north.test A study waits for north");
    }

    [Fact]
    public async Task Nothing_is_sent_with_an_unknown_certificate_a_wrong_password_or_invalid_settings()
    {
        await Server.StartAsync();
        await NameContactsAsync();

        Server.Serve(CoordinatorFolder, Server.Settings with { AuthorityFile = null });
        await SeeHealthAsync("certificate");
        await File.WriteAllTextAsync(PathOf("c", "wrong"), "another password");
        Server.Serve(CoordinatorFolder, Server.Settings with { PasswordFile = "wrong" });
        await SeeHealthAsync("credentials invalid");
        Server.Serve(CoordinatorFolder, Server.Settings with { From = "" });
        await SeeHealthAsync("need the sender's address");

        Assert.Empty(Server.Read());
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_stall_and_then_the_result_are_told()
    {
        await BeginAsync();
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        await SiteAsync("pause");
        await steward.SendAsync(Study, $"{Study}/approval", ("metrics", "test-metrics"));
        await Eventually.HoldsAsync(() => Coordinator.State.Runs.Values.Single().Phase == RunPhase.Collecting);

        await PassAsync(TimeSpan.FromMinutes(11));
        await Server.ExpectAsync($"{Administrator} A study has stalled at north", $"{Researcher} A study has stalled at north");
        const string Stalled = "(?s)for the administrator of north, whose site makes no progress.*cannot continue without north";
        Assert.Matches(Stalled, await StudyAsync("status", "small"));
        Assert.Matches(Stalled, await steward.ReadAsync(Study));

        await SiteAsync("resume");
        await Server.ExpectAsync($"{Researcher} Your study has finished");
    }

    [Fact]
    public async Task Without_a_server_all_places_say_the_same_and_the_page_has_contact_and_message()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        Assert.Contains("north, which has named no contact", await researcher.ReadAsync(Study));
        var refused = await steward.SendAsync("/contacts", "/contacts", ("steward", "a@north.test\r\nBcc: x@hub.test"));
        Assert.Contains("address is invalid", refused.Page);
        await steward.SendAsync("/contacts", "/contacts", ("administrator", Administrator));
        await Eventually.HoldsAsync(async () => (await researcher.ReadAsync("/")).Contains($"mailto:{Administrator}?subject=A%20study"));

        var proposed = DateTimeOffset.FromUnixTimeMilliseconds(Coordinator.State.Studies.Values.Single().ProposedAt);
        var health = (await SiteHost.GetStatusAsync()).Health.Single(finding => finding.Check == "waiting").Found;
        string[] places = [await researcher.ReadAsync(Study), await steward.ReadAsync(Study), await StudyAsync("status", "small"), health];
        Assert.All(places, words => Assert.Contains($"since {proposed:d MMM yyyy, HH:mm} UTC for the data steward of north", words));
    }
}
