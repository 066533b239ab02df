using System.Collections;

namespace Lamella.Storage;

/// <summary>Reads a ledger from a store's file or a text, depending on its first bytes. Never changes the file.</summary>
internal sealed class LedgerSource : IEnumerable<LedgerEntry>, IDisposable
{
    private readonly string path;
    private readonly SqliteEventStore? store;

    private LedgerSource(string path, SqliteEventStore? store) => (this.path, this.store) = (path, store);

    private static ReadOnlySpan<byte> SqliteStart => "SQLite format 3\0"u8;

    /// <exception cref="LamellaException">The file is missing, or is not a ledger.</exception>
    public static LedgerSource Open(string path)
    {
        var first = new byte[SqliteStart.Length];
        int read;
        using (var file = OpenFile(path))
            read = file.ReadAtLeast(first, first.Length, throwOnEndOfStream: false);
        if (read == first.Length && SqliteStart.SequenceEqual(first))
            return new LedgerSource(path, new SqliteEventStore(path, readOnly: true));
        var start = Encoding.ASCII.GetString(first, 0, read);
        FormatVersion.RequireTag(path, start, LedgerText.FirstLine);
        if (start == LedgerText.FirstLine)
            return new LedgerSource(path, null);
        throw CreateUnreadableException(path, read == 0 ? "it is empty" : "it is neither a ledger store nor an exported ledger");
    }

    public IEnumerator<LedgerEntry> GetEnumerator() => (store?.Read(0) ?? LedgerText.Read(path)).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public void Dispose() => store?.Dispose();

    internal static LamellaException CreateUnreadableException(string path, string reason, Exception? inner = null) =>
        new(ErrorCodes.LedgerUnreadable, $"'{path}' is not a readable ledger: {reason}.", "Check the path, or use another site's copy.",
            inner);

    internal static FileStream OpenFile(string path)
    {
        try
        {
            return new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 1);
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException or UnauthorizedAccessException)
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"Opening the ledger '{path}' failed.",
                "Check the path and its permissions.", fault);
        }
    }
}
