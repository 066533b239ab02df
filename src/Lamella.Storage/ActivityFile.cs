namespace Lamella.Storage;

/// <summary>A log of people's acts, with a line of JSON each. Thread-safe.</summary>
internal sealed class ActivityFile(string path)
{
    /// <summary>Bytes at the end of the file that a page shows.</summary>
    private const int ShownBytes = 1 << 17;

    private readonly Lock writing = new();

    /// <summary>Reads the latest acts, newest first.</summary>
    public List<ActivityEntry> ReadLatest()
    {
        using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.Read, FileShare.ReadWrite);
        file.Position = Math.Max(0, file.Length - ShownBytes);
        using var reader = new StreamReader(file);
        return [.. Enumerable.Reverse(reader.ReadToEnd().Split('\n')).Select(Parse).OfType<ActivityEntry>().DistinctBy(entry => entry.Id)];
    }

    public void Append(ActivityEntry entry)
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
