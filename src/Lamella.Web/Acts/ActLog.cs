namespace Lamella.Web;

/// <summary>
/// Records every act with its person (<c>acts.log</c>, a line of JSON each): once before it happens, and once with its outcome. If the
/// first line cannot be stored, the act does not happen. Thread-safe.
/// </summary>
public sealed class ActLog(ConsoleOptions options, TimeProvider time)
{
    /// <summary>Bytes at the end of the file that a page shows.</summary>
    private const int ShownBytes = 1 << 17;

    private readonly string path = Path.Combine(options.State, "acts.log");
    private readonly Lock writing = new();

    /// <summary>Performs an act of a request's person.</summary>
    /// <param name="what">What the person asks for.</param>
    /// <param name="describe">Says what has happened.</param>
    public async Task<T> RecordAsync<T>(HttpContext call, string what, Func<Task<T>> perform, Func<T, string> describe)
    {
        var entry = new ActivityEntry(RandomNumberGenerator.GetHexString(8, lowercase: true), time.GetUtcNow(), call.GetAccount(),
            call.GetName(),
            $"{call.Connection.RemoteIpAddress}", what);
        Append(entry);
        try
        {
            var result = await perform();

            // Signing in is an act of the person who has entered.
            if ((result as Done)?.Entered is { } person)
                entry = entry with { Account = person.Account, Name = person.Name };
            Append(entry with { IsDone = true, Outcome = describe(result) });
            return result;
        }
        catch (LamellaException fault)
        {
            // The message might name a patient.
            Append(entry with { IsDone = false, Outcome = fault.Code });
            throw;
        }
    }

    /// <summary>Reads the latest acts, newest first.</summary>
    internal List<ActivityEntry> ReadLatest()
    {
        using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.Read, FileShare.ReadWrite);
        file.Position = Math.Max(0, file.Length - ShownBytes);
        using var reader = new StreamReader(file);
        return [.. Enumerable.Reverse(reader.ReadToEnd().Split('\n')).Select(Parse).OfType<ActivityEntry>().DistinctBy(entry => entry.Id)];
    }

    /// <summary>Parses a line; null if it was cut off.</summary>
    private static ActivityEntry? Parse(string line)
    {
        try
        {
            return line.StartsWith('{') ? JsonSerializer.Deserialize<ActivityEntry>(line, JsonSerializerOptions.Web) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private void Append(ActivityEntry entry)
    {
        lock (writing)
        {
            // A line that a crash cut off must not swallow the next one.
            using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite);
            file.Position = Math.Max(0, file.Length - 1);
            var start = file.ReadByte() is -1 or '\n' ? "" : "\n";
            DurableFile.Append(file, Encoding.UTF8.GetBytes($"{start}{JsonSerializer.Serialize(entry, JsonSerializerOptions.Web)}\n"));
        }
    }
}

/// <summary>A line of the log of acts.</summary>
/// <param name="Id">The same in both lines of an act.</param>
/// <param name="From">The browser's network address.</param>
internal sealed record ActivityEntry(string Id, DateTimeOffset At, string Account, string Name, string From, string What)
{
    /// <summary>Gets whether it was done or refused; null before either.</summary>
    public bool? IsDone { get; init; }

    /// <summary>Gets what has happened, or the code of the refusal.</summary>
    public string Outcome { get; init; } = "";
}
