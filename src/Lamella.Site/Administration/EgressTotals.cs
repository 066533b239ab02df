using System.Collections.Concurrent;

namespace Lamella.Site;

/// <summary>Adds up the egress log by study. The log has only a statement's hash, so the ledger says what that was about.</summary>
internal sealed class EgressTotals(SiteHost host, SiteIdentity identity, SiteFolder folder)
{
    private const int PageSize = 1000;

    /// <summary>The study or question of each of the site's statements, by the hash of its body.</summary>
    private readonly ConcurrentDictionary<string, string> subjects = [];

    /// <summary>The number of the ledger's entries that were read. Only the agent's turn uses it.</summary>
    private long entries;

    /// <summary>Lists the totals, the most recent first. Those of no study come last.</summary>
    public async Task<List<StudyEgress>> ListAsync()
    {
        // The site keeps working between the pages of a long ledger.
        var hasMore = true;
        while (hasMore)
            hasMore = await host.RunAsync(ReadPage);

        var view = await host.RunAsync(agent => agent.View);
        using var log = EgressLog.OpenText(folder.EgressLog);
        var totals = new Dictionary<string, StudyEgress>();
        while (await log.ReadLineAsync() is { } line)
        {
            if (EgressRecord.Parse(line) is not { } record || !record.HasLeft())
                continue;

            var subject = subjects.GetValueOrDefault(record.Sha256) ?? FindSubject(view, record.About) ?? "";
            totals[subject] = (totals.GetValueOrDefault(subject) ?? Begin(view, subject)).Add(record);
        }

        return [.. totals.Values.OrderBy(total => total.Hash.Length == 0).ThenByDescending(total => total.Last)];
    }

    private static string? FindSubject(FederationState view, string text) =>
        view.Studies.Keys.Concat(view.Questions.Keys).FirstOrDefault(text.Contains);

    private static StudyEgress Begin(FederationState view, string hash)
    {
        if (view.Questions.TryGetValue(hash, out var asked))
            return new StudyEgress(hash, asked.Question.Title, IsQuestion: true);
        return new StudyEgress(hash, view.Studies.GetValueOrDefault(hash)?.Protocol.Title ?? "", IsQuestion: false);
    }

    /// <returns>Whether further entries may follow.</returns>
    private bool ReadPage(SiteAgent agent)
    {
        var page = agent.ReadLedger(entries, PageSize).ToList();
        foreach (var entry in page.Where(entry => entry.Signer == Signer.Of(identity.Site)))
        {
            if (FindSubject(agent.View, Encoding.UTF8.GetString(entry.Body.AsSpan())) is { } subject)
                subjects[EgressAudit.HashOf(entry.Body.AsSpan())] = subject;
        }

        entries += page.Count;
        return page.Count == PageSize;
    }
}

/// <summary>What has left for one study or question.</summary>
/// <param name="Hash">Empty for the messages that belong to none.</param>
/// <param name="Last">When the last message left, in milliseconds since 1970 UTC.</param>
internal sealed record StudyEgress(
    string Hash, string Title, bool IsQuestion, long Updates = 0, long Statements = 0, long Bytes = 0, long Last = 0)
{
    public StudyEgress Add(EgressRecord record)
    {
        // An upload that resumes has a further line, but is no further update.
        var isUpdate = record.Kind == EgressKinds.Update.Name && record.Offset == 0;
        return this with
        {
            Updates = Updates + (isUpdate ? 1 : 0),
            Statements = Statements + (record.Kind == EgressKinds.Statement.Name ? 1 : 0),
            Bytes = Bytes + record.Bytes,
            Last = record.Time,
        };
    }
}
