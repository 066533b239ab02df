using System.Buffers.Text;

namespace Lamella.Storage;

/// <summary>
/// Writes and reads a ledger as text: a first line <c>lamella-ledger 1</c>, then one line per entry with index, time, signer, previous
/// hash, hash, signature (base64) and body, separated by tabs. Every line ends with a line feed. The same ledger always gives the same
/// bytes.
/// </summary>
internal static class LedgerText
{
    /// <summary>The first line, without its line feed.</summary>
    public const string FirstLine = "lamella-ledger 1";

    private const int Fields = 7, ExportedAtOnce = 1000;
    private const byte Tab = (byte)'\t', LineFeed = (byte)'\n';

    /// <summary>Writes a text file, completely or not at all.</summary>
    /// <returns>Number of entries written.</returns>
    public static long Write(string path, IEnumerable<LedgerEntry> entries)
    {
        var count = 0L;
        DurableFile.Replace(path, file =>
        {
            WriteStart(file);
            count = WriteEntries(file, entries);
        });
        return count;
    }

    /// <summary>Exports a ledger to a temporary text file, page by page, so that its store stays available.</summary>
    /// <param name="path">A file that does not exist yet; it is deleted with the stream.</param>
    /// <param name="read">Reads entries from an index on, up to a number.</param>
    /// <returns>The text, from its start; the caller disposes it.</returns>
    public static async Task<Stream> ExportAsync(string path, Func<long, int, Task<List<LedgerEntry>>> read)
    {
        var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None, 1 << 16, FileOptions.DeleteOnClose);
        WriteStart(file);
        var (next, page) = (0L, new List<LedgerEntry>());
        do
        {
            page = await read(next, ExportedAtOnce);
            next += WriteEntries(file, page);
        }
        while (page.Count > 0);

        file.Position = 0;
        return file;
    }

    private static void WriteStart(Stream to) => to.Write(Encoding.UTF8.GetBytes(FirstLine + "\n"));

    private static long WriteEntries(Stream to, IEnumerable<LedgerEntry> entries)
    {
        var count = 0L;
        foreach (var entry in entries)
        {
            WriteEntry(to, entry);
            count++;
        }

        return count;
    }

    /// <summary>Reads a text line by line, so that the ledger need not fit into memory.</summary>
    /// <exception cref="LamellaException">It is not an exported ledger, or ends within an entry; earlier entries were returned.</exception>
    public static IEnumerable<LedgerEntry> Read(string path)
    {
        using var lines = new LineReader(path);
        var first = lines.Next() && lines.Ended ? Encoding.UTF8.GetString(lines.Line) : "";
        FormatVersion.RequireTag(path, first, FirstLine);
        if (first != FirstLine)
            throw LedgerSource.CreateUnreadableException(path, $"its first line is not '{FirstLine}'");
        for (var index = 0L; lines.Next(); index++)
        {
            if (!lines.Ended)
                throw LedgerSource.CreateUnreadableException(path, Text($"it is cut off in the middle of entry {index}"));
            yield return Parse(lines.Line)
                ?? throw LedgerSource.CreateUnreadableException(path, Text($"the line of entry {index} is invalid"));
        }
    }

    private static void WriteEntry(Stream file, LedgerEntry entry)
    {
        if (entry.Body.AsSpan().Contains(LineFeed) || (entry.Previous + entry.Hash).AsSpan().ContainsAny('\t', '\n'))
        {
            throw new LamellaException(ErrorCodes.LedgerBroken,
                Text($"Entry {entry.Index} contains an unexpected tab or line break and cannot be exported."),
                "Check the file with ./lamella ledger verify FILE, and use another copy.");
        }

        file.Write(Encoding.UTF8.GetBytes(Text(
            $"{entry.Index}\t{entry.Time}\t{entry.Signer}\t{entry.Previous}\t{entry.Hash}\t{Convert.ToBase64String(
                entry.Signature.AsSpan())}\t")));
        file.Write(entry.Body.AsSpan());
        file.WriteByte(LineFeed);
    }

    /// <summary>Parses a line; null if it is invalid. Strict, so that every changed byte is noticed.</summary>
    private static LedgerEntry? Parse(ReadOnlySpan<byte> line)
    {
        Span<Range> ranges = stackalloc Range[Fields];
        if (Split(line, ranges) != Fields)
            return null;
        var signer = Signer.Parse(Encoding.UTF8.GetString(line[ranges[2]]));
        if (Number(line[ranges[0]]) is not { } index || Number(line[ranges[1]]) is not { } time || signer is null
            || Signature(line[ranges[5]]) is not { } signature)
            return null;
        return new LedgerEntry(
            index, Encoding.UTF8.GetString(line[ranges[3]]), time, signer.Value, [.. line[ranges[6]]],
            Encoding.UTF8.GetString(line[ranges[4]]), [.. signature]);
    }

    /// <summary>Splits a line at the first tabs; the body may contain more.</summary>
    private static int Split(ReadOnlySpan<byte> line, Span<Range> ranges)
    {
        var start = 0;
        for (var field = 0; field < ranges.Length - 1; field++)
        {
            var length = line[start..].IndexOf(Tab);
            if (length < 0)
                return field;
            ranges[field] = start..(start + length);
            start += length + 1;
        }

        ranges[^1] = start..line.Length;
        return ranges.Length;
    }

    /// <summary>Parses a number in canonical form.</summary>
    private static long? Number(ReadOnlySpan<byte> text) =>
        Utf8Parser.TryParse(text, out long value, out var used) && used == text.Length
            && text.SequenceEqual(Encoding.UTF8.GetBytes(value.ToString()))
            ? value
            : null;

    /// <summary>Parses bytes in canonical base64.</summary>
    private static byte[]? Signature(ReadOnlySpan<byte> text)
    {
        var written = Encoding.UTF8.GetString(text);
        var bytes = new byte[(text.Length / 4 * 3) + 3];
        if (!Convert.TryFromBase64String(written, bytes, out var length))
            return null;
        bytes = bytes[..length];
        return Convert.ToBase64String(bytes) == written ? bytes : null;
    }

    private static string Text(FormattableString text) => text.ToString();
}
