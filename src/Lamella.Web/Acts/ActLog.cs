namespace Lamella.Web;

/// <summary>
/// Records every act with its person (<c>acts.log</c>, a line of JSON each): once before it happens, and once with its outcome. If the
/// first line cannot be stored, the act does not happen. Thread-safe.
/// </summary>
internal sealed class ActLog(ConsoleOptions options, TimeProvider time)
{
    private readonly ActivityFile file = new(Path.Combine(options.State, "acts.log"));

    /// <summary>Performs an act of a request's person.</summary>
    /// <param name="what">What the person asks for.</param>
    /// <param name="describe">Says what has happened.</param>
    public async Task<T> RecordAsync<T>(HttpContext call, string what, Func<Task<T>> perform, Func<T, string> describe)
    {
        var entry = new ActivityEntry(RandomNumberGenerator.GetHexString(8, lowercase: true), time.GetUtcNow(), call.GetAccount(),
            call.GetName(),
            $"{call.Connection.RemoteIpAddress}", what);
        file.Append(entry);
        try
        {
            var result = await perform();

            // Signing in is an act of the person who has entered.
            if ((result as Done)?.Entered is { } person)
                entry = entry with { Account = person.Account, Name = person.Name };
            file.Append(entry with { IsDone = true, Outcome = describe(result) });
            return result;
        }
        catch (LamellaException fault)
        {
            // The message might name a patient.
            file.Append(entry with { IsDone = false, Outcome = fault.Code });
            throw;
        }
    }

    /// <inheritdoc cref="ActivityFile.ReadLatest"/>
    internal List<ActivityEntry> ReadLatest() => file.ReadLatest();
}
