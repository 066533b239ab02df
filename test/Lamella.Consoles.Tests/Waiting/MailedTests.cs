namespace Lamella.Consoles.Tests;

/// <summary>Tests whose coordinator has a mail server, and a clock that can jump.</summary>
public abstract class MailedTests : ConsoleTests
{
    protected const string Steward = "steward@north.test", Pathologist = "pathologist@north.test", Administrator = "it@north.test",
        Researcher = "researcher@hub.test";

    private readonly JumpingTime time = new();

    protected override TimeProvider CoordinatorTime => time;

    private protected SmtpServer Server => field ??= Keep(new SmtpServer(PathOf("mail")));

    /// <summary>Names all contacts, and waits for the message about the proposed study.</summary>
    protected async Task BeginAsync()
    {
        await Server.StartAsync();
        await NameContactsAsync();
        Server.Serve(CoordinatorFolder);
        await Server.ExpectAsync($"{Steward} A study waits for north");
    }

    protected async Task NameContactsAsync()
    {
        await SiteAsync("contacts", "--steward", Steward, "--pathologist", Pathologist, "--administrator", Administrator);
        await StudyAsync("contact", Researcher, "--by", "Test researcher");
        await StudyAsync("contact", Researcher, "--by", "test");
    }

    protected Task PassAsync(TimeSpan span) => Coordinator.AskAsync(coordinator =>
    {
        time.Ahead += span;
        coordinator.Tick();
        return true;
    });

    private protected Task<TimeSpan> SeeHealthAsync(string words, HealthVerdict verdict = HealthVerdict.Warn) =>
        Eventually.HoldsAsync(async () =>
        {
            var mail = (await Coordinator.ShowAsync()).Health.Single(finding => finding.Check == "mail");
            return mail.Verdict == verdict && mail.Found.Contains(words);
        });

    protected Task<string> SiteAsync(string verb, params string[] more) => Terminal.DoAsync(["site", verb, Site.FullName, .. more]);

    protected Task<string> StudyAsync(params string[] words) => Terminal.DoAsync(["study", .. words, "--at", CoordinatorFolder]);

    private sealed class JumpingTime : TimeProvider
    {
        public TimeSpan Ahead { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;

        public override long GetTimestamp() => base.GetTimestamp() + (long)(Ahead.TotalSeconds * TimestampFrequency);
    }
}
