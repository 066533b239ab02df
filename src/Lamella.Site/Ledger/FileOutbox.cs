namespace Lamella.Site;

/// <summary>
/// Stores an outbox in a file, which each change replaces as a whole: a line <c>lamella-outbox 1</c>, a line with the SHA-256 of the rest,
/// then a line per statement with signature (base64), tab and body. No file means an empty outbox.
/// </summary>
internal sealed class FileOutbox(string path) : IOutbox
{
    private const string FirstLine = "lamella-outbox 1";
    private const byte Tab = (byte)'\t', LineFeed = (byte)'\n';

    /// <exception cref="LamellaException">The file is unreadable or damaged (<see cref="ErrorCodes.LedgerUnreadable"/>).</exception>
    public IReadOnlyList<SignedStatement> Load()
    {
        byte[] file;
        try
        {
            file = File.ReadAllBytes(path);
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            return [];
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw Unreadable(fault.Message, fault);
        }

        ReadOnlySpan<byte> rest = file;
        var first = Encoding.UTF8.GetString(NextLine(ref rest));
        FormatVersion.RequireTag(path, first, FirstLine);
        if (first != FirstLine || Encoding.UTF8.GetString(NextLine(ref rest)) != HashOf(rest))
            throw Unreadable("it is damaged");
        var statements = new List<SignedStatement>();
        while (!rest.IsEmpty)
            statements.Add(Parse(NextLine(ref rest)));
        return statements;
    }

    /// <exception cref="LamellaException">The disk is full (<see cref="ErrorCodes.DiskFull"/>).</exception>
    public void Save(IReadOnlyList<SignedStatement> statements)
    {
        using var lines = new MemoryStream();
        foreach (var statement in statements)
        {
            if (statement.Body.AsSpan().Contains(LineFeed))
                throw new ArgumentException("A canonical body has no line break.", nameof(statements));
            lines.Write(Encoding.UTF8.GetBytes(Convert.ToBase64String(statement.Signature.AsSpan())));
            lines.WriteByte(Tab);
            lines.Write(statement.Body.AsSpan());
            lines.WriteByte(LineFeed);
        }

        var content = lines.ToArray();
        DurableFile.Replace(path, file =>
        {
            file.Write(Encoding.UTF8.GetBytes($"{FirstLine}\n{HashOf(content)}\n"));
            file.Write(content);
        });
    }

    private static string HashOf(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));

    private static ReadOnlySpan<byte> NextLine(ref ReadOnlySpan<byte> rest)
    {
        var end = rest.IndexOf(LineFeed);
        var line = end < 0 ? rest : rest[..end];
        rest = end < 0 ? [] : rest[(end + 1)..];
        return line;
    }

    /// <summary>Parses a statement from a line; the file's hash has already been checked.</summary>
    private SignedStatement Parse(ReadOnlySpan<byte> line)
    {
        var tab = line.IndexOf(Tab);
        var signature = new byte[line.Length];
        if (tab < 0 || !Convert.TryFromBase64String(Encoding.UTF8.GetString(line[..tab]), signature, out var length))
            throw Unreadable("it contains an invalid line");
        ImmutableArray<byte> body = [.. line[(tab + 1)..]];
        return EventEncoding.Decode(body.AsSpan()) is SiteStatement statement
            ? new SignedStatement(statement, body, [.. signature[..length]])
            : throw Unreadable("it contains an event that is not a site's statement");
    }

    private LamellaException Unreadable(string reason, Exception? inner = null) => new(
        ErrorCodes.LedgerUnreadable,
        $"The outbox '{path}' is unreadable: {reason}.",
        $"Restore it from a backup. Or move it away and restart the site; unsent answers to studies must then be repeated: mv '{path}' "
            + $"'{path}.old'",
        inner);
}
