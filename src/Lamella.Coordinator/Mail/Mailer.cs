using Microsoft.Extensions.Hosting;

namespace Lamella.Coordinator;

/// <summary>
/// Sends what the ledger's state calls for and is not recorded as sent. It has no queue that a restart could lose, and never uses the
/// coordinator's thread, so a failing server delays no study.
/// </summary>
internal sealed class Mailer(CoordinatorHost host, CoordinatorFolder folder, ContactBook contacts, SentLetters sent, TimeProvider time)
    : BackgroundService
{
    public const string Check = "mail";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2), RetryPause = TimeSpan.FromMinutes(5);
    private static readonly HealthFinding Off = new(Check, HealthVerdict.Pass, "No mail server is set, so people must tell each other.");

    /// <summary>Why the server has refused single letters, and when. They do not hold back the others.</summary>
    private readonly Dictionary<string, (string Reason, DateTimeOffset Time)> refused = [];

    private MailSettings? tried;
    private DateTimeOffset? failedAt;

    public HealthFinding Health { get; private set; } = Off;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        try
        {
            do
                Health = await TryDeliverAsync(stoppingToken);
            while (await timer.WaitForNextTickAsync(stoppingToken));
        }
        catch (Exception) when (stoppingToken.IsCancellationRequested)
        {
            // What is left is sent after the next start.
        }
    }

    private static HealthFinding Warn(string found) =>
        new(Check, HealthVerdict.Warn, PrintableText.Of(found), $"{MailSettings.Remedy} Studies continue, and messages are sent later.");

    private async Task<HealthFinding> TryDeliverAsync(CancellationToken cancellation)
    {
        MailSettings? settings = null;
        try
        {
            settings = MailSettings.Read(folder);
            if (settings is null)
                return Off;
            if (settings == tried && time.GetUtcNow() < failedAt + RetryPause)
                return Health;

            // New settings and a server that has failed are tried even without a letter, so that the health check is true.
            var health = await DeliverAsync(settings, mustConnect: settings != tried || failedAt is not null, cancellation);
            failedAt = null;
            return health;
        }
        catch (Exception fault) when (!cancellation.IsCancellationRequested)
        {
            failedAt = time.GetUtcNow();
            return Warn($"Sending e-mail failed: {(fault as LamellaException)?.Fault ?? fault.Message}");
        }
        finally
        {
            tried = settings;
        }
    }

    private async Task<HealthFinding> DeliverAsync(MailSettings settings, bool mustConnect, CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        var unsent = sent.SelectUnsent(new DueLetters(host.State, contacts.Read(), now).List(), now);
        foreach (var expired in refused.Where(entry => mustConnect || now >= entry.Value.Time + RetryPause).ToList())
            refused.Remove(expired.Key);

        var letters = unsent.FindAll(letter => !refused.ContainsKey(letter.Key));
        if (mustConnect || letters.Count > 0)
            await SendAsync(settings, letters, cancellation);

        if (unsent.Find(letter => refused.ContainsKey(letter.Key)) is { } stuck)
            return Warn($"The mail server refuses a message to {stuck.To}: {refused[stuck.Key].Reason}");
        return new HealthFinding(Check, HealthVerdict.Pass, $"The mail server {settings.Host} has taken all messages.");
    }

    private async Task SendAsync(MailSettings settings, List<Letter> letters, CancellationToken cancellation)
    {
        using var server = new MailServer(settings);
        await server.ConnectAsync(cancellation);
        foreach (var letter in letters)
        {
            if (await server.TrySendAsync(letter, cancellation) is { } reason)
                refused[letter.Key] = (reason, time.GetUtcNow());
            else
                sent.Add(letter, time.GetUtcNow());
        }

        await server.DisconnectAsync(cancellation);
    }
}
