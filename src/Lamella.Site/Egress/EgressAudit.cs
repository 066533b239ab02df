namespace Lamella.Site;

/// <summary>
/// Compares a site's egress log with the ledger: everything from this site in the ledger must have left through the gate, and vice versa,
/// byte for byte.
/// </summary>
internal static class EgressAudit
{
    /// <summary>Compares log and ledger.</summary>
    /// <param name="log">The log, with a valid chain.</param>
    /// <param name="ledger">The verified ledger.</param>
    /// <param name="unsent">Statements that are not sent yet.</param>
    /// <param name="keys">The site's current and earlier public keys; null to accept every key under its name.</param>
    public static EgressAuditResult Run(IEnumerable<EgressRecord> log, IEnumerable<LedgerEntry> ledger, SiteId site,
        IReadOnlyList<SignedStatement> unsent, IReadOnlySet<string>? keys = null)
    {
        var records = log.ToList();
        var sent = records.Where(r => r.Kind == EgressKinds.Statement.Name).Select(r => r.Sha256).ToHashSet(StringComparer.Ordinal);
        var uploads = records.Where(r => r.Kind == EgressKinds.Update.Name).ToLookup(r => r.Sha256, StringComparer.Ordinal);
        var (mismatches, notes) = (new List<string>(), new List<string>());
        var (statements, updates) = (new HashSet<string>(StringComparer.Ordinal), new Dictionary<string, long>(StringComparer.Ordinal));
        var (isOwn, others) = (true, 0);
        foreach (var entry in ledger)
        {
            if (keys is not null && entry.Signer.Site is null && EventEncoding.Decode(entry.Body.AsSpan()) is SiteEnrolled enrolled
                && enrolled.Site == site)
                isOwn = keys.Contains(enrolled.PublicKey);
            if (entry.Signer != Signer.Of(site))
                continue;
            var hash = HashOf(entry.Body.AsSpan());
            if (!isOwn && !sent.Contains(hash))
            {
                others++;
                continue;
            }

            statements.Add(hash);
            if (!sent.Contains(hash))
                mismatches.Add($"Entry {entry.Index} of the ledger is a statement of {site} that is missing in the log.");
            foreach (var file in StatementFile.ListOf((SiteStatement)EventEncoding.Decode(entry.Body.AsSpan())))
            {
                updates[file.Sha256] = file.Bytes;
                mismatches.AddRange(FindUploadProblems(entry.Index, file, [.. uploads[file.Sha256]]));
            }
        }

        if (others > 0)
            notes.Add($"{others} statements in the ledger come from another machine that had joined as {site}.");

        // The text of a note or a blocked message starts with its subject.
        var stopped = records.Where(r => !r.HasLeft()).Select(r => r.About.Split(": ")[0]).ToHashSet(StringComparer.Ordinal);
        foreach (var late in records.Where(r => r.Kind == EgressRecord.Note && updates.ContainsKey(r.Sha256)).DistinctBy(r => r.Sha256))
            notes.Add($"The update of {late.About.Split(": ")[0]} was withdrawn too late: the coordinator has received it.");

        var waiting = unsent.Select(s => HashOf(s.Body.AsSpan())).ToHashSet(StringComparer.Ordinal);
        var announced = unsent.SelectMany(s => StatementFile.ListOf(s.Statement)).Select(f => f.Sha256).ToHashSet(StringComparer.Ordinal);
        foreach (var record in records.Where(r => r.Kind == EgressKinds.Statement.Name).DistinctBy(r => r.Sha256)
            .Where(r => !statements.Contains(r.Sha256)))
            notes.Add(waiting.Contains(record.Sha256) ? $"{record.About} is being sent."
                : $"{record.About} left but is not in the ledger: the coordinator rejected it, or it was sent again with another number.");
        foreach (var upload in uploads.Where(u => !updates.ContainsKey(u.Key) && u.Any(r => r.Bytes != 0)))
        {
            if (stopped.Contains(upload.First().About))
                notes.Add($"The update of {upload.First().About} was stopped after at most {upload.Sum(r => r.Bytes)} bytes; it is not in "
                    + "the ledger.");
            else if (announced.Contains(upload.Key))
                notes.Add($"The update of {upload.First().About} is being sent.");
            else
                mismatches.Add($"{upload.Sum(r => r.Bytes)} bytes of an update left ({upload.First().About}, {Readable.Hash(upload.Key)}), "
                    + "but the update is not in the ledger.");
        }

        foreach (var group in records.Select(r => r.Kind).Where(k => !IsDeclared(k)).GroupBy(k => k))
            mismatches.Add($"The log has {group.Count()} lines of an unknown kind ({group.Key}).");
        var totals = records.GroupBy(r => r.Kind).OrderBy(g => g.Key, StringComparer.Ordinal)
            .Select(g => new EgressTotal(g.Key, g.Sum(r => r.Count), g.Sum(r => r.Bytes)));
        return new EgressAuditResult(records.Count, [.. totals], statements.Count, updates.Values.Sum(), mismatches, notes);
    }

    /// <summary>Checks that the log contains every byte of an update in the ledger, or that none had to leave.</summary>
    private static IEnumerable<string> FindUploadProblems(long index, StatementFile update, List<EgressRecord> uploads)
    {
        if (uploads.Count == 0)
            yield return $"Entry {index} of the ledger has an update of {update.Bytes} bytes that is missing in the log.";
        else if (uploads.TrueForAll(u => u.Offset != 0) && uploads.Exists(u => u.Bytes != 0))
            yield return $"The log has the update of entry {index} only from byte {uploads.Min(u => u.Offset)} on.";
        foreach (var upload in uploads.Where(u => u.Offset + u.Bytes != update.Bytes))
            yield return $"The update of entry {index} has {update.Bytes} bytes in the ledger and {upload.Offset + upload.Bytes} in "
                + "the log.";
    }

    private static bool IsDeclared(string kind) =>
        kind == EgressRecord.Note || EgressKinds.All.Any(k => kind == k.Name || kind == EgressRecord.BlockedPrefix + k.Name);

    internal static string HashOf(ReadOnlySpan<byte> body) => Convert.ToHexStringLower(SHA256.HashData(body));
}
