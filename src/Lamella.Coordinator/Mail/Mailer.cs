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

    private readonly MailRefusals refusals = new(folder);

    /// <summary>Why the server has put off single letters, and when. They do not hold back the others.</summary>
    private readonly Dictionary<string, (string Reason, DateTimeOffset Time)> delayed = [];

    private DateTimeOffset? failedAt;

    private string TestCommand => $"{CommandName.Current} coordinator mail {ShellWord.Quote(folder.Root)} ADDRESS";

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

    private HealthFinding WarnOfDelay(string found) => new(Check, HealthVerdict.Warn, PrintableText.Of(found),
        $"Studies continue, and messages are sent later. To see the cause, send a test message: {TestCommand}");

    private HealthFinding WarnOfRefusal(string found) => new(Check, HealthVerdict.Warn, PrintableText.Of(found),
        $"Studies continue. Lamella tries again only after you have corrected this, and a test message succeeds: {TestCommand}");

    private async Task<HealthFinding> TryDeliverAsync(CancellationToken cancellation)
    {
        try
        {
            if (MailSettings.Read(folder) is not { } settings)
                return Off;

            var isNew = refusals.Use(settings);
            if (refusals.OfServer is { } reason)
                return WarnOfRefusal($"Sending e-mail failed: {reason}");
            if (!isNew && time.GetUtcNow() < failedAt + RetryPause)
                return Health;

            // New settings and a server that has failed are tried even without a letter, so that the health check is true.
            var mustConnect = isNew || failedAt is not null;
            failedAt = null;
            return await DeliverAsync(settings, mustConnect, cancellation);
        }
        catch (Exception fault) when (!cancellation.IsCancellationRequested)
        {
            return Postpone((fault as LamellaException)?.Fault ?? fault.Message);
        }
    }

    private HealthFinding Postpone(string reason)
    {
        failedAt = time.GetUtcNow();
        return WarnOfDelay($"Sending e-mail failed: {reason}");
    }

    private async Task<HealthFinding> DeliverAsync(MailSettings settings, bool mustConnect, CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        var unsent = sent.SelectUnsent(new DueLetters(host.State, contacts.Read(), now).List(), now);
        foreach (var expired in delayed.Where(entry => mustConnect || now >= entry.Value.Time + RetryPause).ToList())
            delayed.Remove(expired.Key);

        var letters = unsent.FindAll(letter => !delayed.ContainsKey(letter.Key) && refusals.Find(letter) is null);
        var isNeeded = mustConnect || letters.Count > 0;
        if (isNeeded && await SendAsync(settings, letters, cancellation) is { } failure)
        {
            if (!failure.IsPermanent)
                return Postpone(failure.Reason);
            refusals.AddServer(failure.Reason);
            return WarnOfRefusal($"Sending e-mail failed: {failure.Reason}");
        }

        if (unsent.Find(letter => refusals.Find(letter) is not null) is { } refused)
            return WarnOfRefusal($"The mail server refuses a message to {refused.To}: {refusals.Find(refused)}");
        if (unsent.Find(letter => delayed.ContainsKey(letter.Key)) is { } late)
            return WarnOfDelay($"The mail server puts off a message to {late.To}: {delayed[late.Key].Reason}");
        return new HealthFinding(Check, HealthVerdict.Pass, $"The mail server {settings.Host} has answered, and no message waits.");
    }

    /// <returns>Why there is no connection; null if each letter had its turn.</returns>
    private async Task<MailFailure?> SendAsync(MailSettings settings, List<Letter> letters, CancellationToken cancellation)
    {
        using var server = new MailServer(settings, folder);
        if (await server.TryConnectAsync(settings.ReadPassword(), cancellation) is { } unconnected)
            return unconnected;

        foreach (var letter in letters)
        {
            var failure = await server.TrySendAsync(letter, cancellation);
            if (failure is null)
                sent.Add(letter, time.GetUtcNow());
            else if (failure.IsPermanent)
                refusals.Add(letter, failure.Reason);
            else
                delayed[letter.Key] = (failure.Reason, time.GetUtcNow());

            // The other letters get a new connection.
            if (!server.IsConnected)
                return null;
        }

        await server.DisconnectAsync(cancellation);
        return null;
    }
}
