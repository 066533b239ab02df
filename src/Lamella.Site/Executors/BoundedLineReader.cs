namespace Lamella.Site;

/// <summary>Reads lines of untrusted output with limited memory.</summary>
/// <param name="read">Reads the next bytes, and 0 at the end.</param>
internal sealed class BoundedLineReader(Func<Memory<byte>, CancellationToken, ValueTask<int>> read)
{
    /// <summary>Maximum length of a line in bytes.</summary>
    public const int MaxLineBytes = 4096;

    private readonly byte[] buffer = new byte[MaxLineBytes];
    private int start, end;

    /// <summary>
    /// Reads the next line without its end; null at the end of the stream. Returns only the start of a line that is too long, which is then
    /// invalid.
    /// </summary>
    public async ValueTask<string?> ReadLineAsync(CancellationToken cancellation)
    {
        // Many lines can be there at once.
        cancellation.ThrowIfCancellationRequested();
        while (true)
        {
            var length = buffer.AsSpan(start, end - start).IndexOf((byte)'\n');
            if (length >= 0)
                return ReadLine(length, length + 1);
            if (end - start == MaxLineBytes)
                return ReadLine(MaxLineBytes, MaxLineBytes);
            buffer.AsSpan(start, end - start).CopyTo(buffer);
            (start, end) = (0, end - start);
            var count = await read(buffer.AsMemory(end), cancellation);

            // A worker that is killed can leave half a line.
            if (count == 0)
                return null;
            end += count;
        }
    }

    private string ReadLine(int length, int used)
    {
        var line = Encoding.UTF8.GetString(buffer, start, length);
        start += used;
        return line;
    }
}
