namespace Lamella.Coordinator.Console;

/// <summary>Downloads the coordinator's ledger, and verifies a copy in this process.</summary>
internal static class LedgerCopies
{
    public static async Task DownloadAsync(HttpContext call)
    {
        (call.Response.ContentType, call.Response.Headers.ContentDisposition) = ("text/plain; charset=utf-8", "attachment");
        await call.GetClient().CopyLedgerAsync(call.Response.Body, call.RequestAborted);
    }

    /// <exception cref="LamellaException">An entry is invalid, or the coordinator does not answer.</exception>
    public static async Task<VerifiedLedger> VerifyAsync(HttpContext call)
    {
        var path = call.RequestServices.GetRequiredService<FetchedResults>().CreatePath();
        try
        {
            await using (var file = File.Create(path))
                await call.GetClient().CopyLedgerAsync(file, CancellationToken.None);
            using var ledger = LedgerSource.Open(path);
            var audit = await Task.Run(() => LedgerAudit.Run(ledger));
            return audit.Flaw is { } flaw ? throw flaw
                : new VerifiedLedger(audit.Entries, audit.Sites.Sum(site => site.Value.Statements), audit.Head.Hash);
        }
        finally
        {
            File.Delete(path);
        }
    }
}

/// <summary>Describes a valid ledger.</summary>
/// <param name="Statements">The entries that hospitals have signed.</param>
/// <param name="Head">The hash of the last entry.</param>
internal sealed record VerifiedLedger(long Entries, long Statements, string Head)
{
    public string Describe() => $"The ledger is valid: chain, signatures and rules of all {Entries:N0} entries; hospitals have signed "
        + $"{Statements:N0} of them. The last has the hash {Readable.Hash(Head)}.";
}
