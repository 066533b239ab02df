namespace Lamella.Site;

/// <summary>
/// Logs what leaves a site, in lines that are chained by hashes. A line is stored before its message is sent. Small messages of a round are
/// summarised in one line. Thread-safe.
/// </summary>
internal sealed class EgressLog : IDisposable
{
    private readonly Lock gate = new();
    private readonly TimeProvider time;
    private readonly FileStream file;
    private readonly SortedDictionary<string, (long Count, long Bytes)> pending = new(StringComparer.Ordinal);

    /// <summary>The hashes of the updates of which bytes have left.</summary>
    private readonly HashSet<string> updates = new(StringComparer.Ordinal);
    private string about = "";
    private EgressRecord? last;

    /// <summary>Opens or creates the log. Drops a last line that a crash cut off, because its message was never sent.</summary>
    /// <exception cref="LamellaException">A line does not hold (<see cref="ErrorCodes.EgressMismatch"/>).</exception>
    public EgressLog(string path, TimeProvider time)
    {
        this.time = time;
        file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read, 1);
        try
        {
            file.SetLength(WholeLines());
            file.Position = 0;
            foreach (var record in Read(new StreamReader(file, leaveOpen: true)))
                Remember(record);
            file.Seek(0, SeekOrigin.End);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Opens a log for reading while the site may write to it.</summary>
    public static TextReader OpenText(string path) =>
        new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));

    /// <summary>Reads the lines of a log while the site may write to it.</summary>
    public static IEnumerable<string> ReadLines(string path)
    {
        using var log = OpenText(path);
        while (log.ReadLine() is { } line)
            yield return line;
    }

    /// <summary>Reads a log and checks its chain.</summary>
    /// <exception cref="LamellaException">A line does not hold (<see cref="ErrorCodes.EgressMismatch"/>).</exception>
    public static IEnumerable<EgressRecord> Read(TextReader lines)
    {
        using (lines)
        {
            EgressRecord? before = null;
            while (lines.ReadLine() is { } line)
            {
                var index = (before?.Index ?? -1) + 1;
                if (EgressRecord.Parse(line) is not { } record || record.Index != index || record.Previous != (before?.Hash ?? "")
                    || record.Hash != record.HashOf())
                    throw new LamellaException(ErrorCodes.EgressMismatch, $"Line {index + 1} of the egress log is invalid: it was changed, "
                        + "or an earlier line is missing.", "Do not change the folder. Find out who had access to it.");
                before = record;
                yield return record;
            }
        }
    }

    /// <summary>Counts a small message; counts are written with the next line, or when the subject changes.</summary>
    public void Count(EgressKind kind, string about, long bytes)
    {
        lock (gate)
        {
            if (about != this.about)
                Flush();
            this.about = about;
            var (count, sum) = pending.GetValueOrDefault(kind.Name);
            pending[kind.Name] = (count + 1, sum + bytes);
        }
    }

    /// <summary>Writes a line. When this method returns, the line is stored and the message may be sent.</summary>
    /// <exception cref="LamellaException">The disk is full (<see cref="ErrorCodes.DiskFull"/>); the message must not be sent.</exception>
    public void Append(string kind, string about, long bytes, string sha256, long offset = 0) =>
        Append([(kind, about, bytes, sha256, offset)]);

    /// <summary>Writes the lines of messages that leave together, in one flush.</summary>
    /// <exception cref="LamellaException">The disk is full (<see cref="ErrorCodes.DiskFull"/>); none of them may be sent.</exception>
    internal void Append(IEnumerable<(string Kind, string About, long Bytes, string Sha256, long Offset)> messages)
    {
        lock (gate)
        {
            var lines = Pending();
            foreach (var (kind, about, bytes, sha256, offset) in messages)
                lines.Add(Next(kind, about, 1, bytes, offset, sha256, lines.LastOrDefault()));
            Write(lines);
        }
    }

    /// <summary>Logs that the site has taken a statement out of its outbox, and whether its files had left by then.</summary>
    public void AppendWithdrawal(SiteStatement statement)
    {
        const string TooLate = "withdrawn too late; it had begun to leave, and may have been used";
        lock (gate)
        {
            foreach (var named in StatementFile.ListOf(statement))
            {
                if (updates.Contains(named.Sha256))
                    Append(EgressRecord.Note, $"{named.About}: {TooLate}", 0, named.Sha256);
                else
                    Append(EgressRecord.BlockedPrefix + EgressKinds.Update.Name, $"{named.About}: withdrawn before it left", 0, "");
            }
        }
    }

    /// <summary>Writes the counted messages.</summary>
    public void Flush()
    {
        lock (gate)
            Write(Pending());
    }

    public void Dispose()
    {
        try
        {
            Flush();
        }
        catch (LamellaException)
        {
            // If the disk is full at the end, only the counts of the last round are lost.
        }

        file.Dispose();
    }

    private List<EgressRecord> Pending()
    {
        var lines = new List<EgressRecord>();
        foreach (var (kind, (count, bytes)) in pending)
            lines.Add(Next(kind, about, count, bytes, 0, "", lines.LastOrDefault()));
        return lines;
    }

    private EgressRecord Next(string kind, string about, long count, long bytes, long offset, string sha256, EgressRecord? before = null)
    {
        before ??= last;
        var record = new EgressRecord((before?.Index ?? -1) + 1, time.GetUtcNow().ToUnixTimeMilliseconds(), kind, about, count, bytes,
            offset, sha256, before?.Hash ?? "", "");
        return record with { Hash = record.HashOf() };
    }

    private void Write(List<EgressRecord> lines)
    {
        if (lines.Count == 0)
            return;
        DurableFile.Append(file, Encoding.UTF8.GetBytes(string.Concat(lines.Select(l => l.ToLine() + "\n"))));
        lines.ForEach(Remember);
        pending.Clear();
    }

    private void Remember(EgressRecord record)
    {
        last = record;
        if (record.Kind == EgressKinds.Update.Name)
            updates.Add(record.Sha256);
    }

    private long WholeLines()
    {
        for (var position = file.Length; position > 0; position--)
        {
            file.Position = position - 1;
            if (file.ReadByte() == '\n')
                return position;
        }

        return 0;
    }
}
