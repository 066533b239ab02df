namespace Lamella.Commands;

/// <summary>Describes an entry of a ledger to people.</summary>
/// <param name="Time">When it was stored, in UTC.</param>
/// <param name="Words">What happened.</param>
internal sealed record LedgerLine(long Index, string Time, string Signer, string Hash, string Words)
{
    internal static LedgerLine Of(LedgerEntry entry) =>
        new(entry.Index, EventDescriber.Time(entry.Time), entry.Signer.ToString(), entry.Hash, Describe(entry));

    /// <summary>Parses an entry's body; null if it is not JSON.</summary>
    internal static JsonElement? ParseBody(LedgerEntry entry)
    {
        try
        {
            return JsonElement.Parse(entry.Body.AsSpan());
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string Describe(LedgerEntry entry)
    {
        try
        {
            return EventDescriber.Of(EventEncoding.Decode(entry.Body.AsSpan()));
        }
        catch (LamellaException)
        {
            return $"Unknown event of a newer version; content {Readable.Hash(entry.ContentHash)}.";
        }
    }
}
