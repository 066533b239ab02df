namespace Lamella.Site;

/// <summary>Reads a worker's standard error and keeps the end of it.</summary>
internal sealed class ErrorTail
{
    /// <summary>Number of bytes to keep.</summary>
    private const int MaxBytes = 4096;

    private readonly Lock gate = new();
    private readonly List<byte> tail = [];

    /// <summary>Reads until the stream ends.</summary>
    public async Task DrainAsync(Stream stream)
    {
        var buffer = new byte[MaxBytes];
        try
        {
            while (await stream.ReadAsync(buffer) is > 0 and var read)
                Add(buffer.AsSpan(0, read));
        }
        catch (IOException)
        {
            // The worker has ended; keep the text so far.
        }
    }

    /// <summary>Gets the end of the text.</summary>
    public string Text()
    {
        lock (gate)
            return Encoding.UTF8.GetString([.. tail]);
    }

    private void Add(ReadOnlySpan<byte> bytes)
    {
        lock (gate)
        {
            tail.AddRange(bytes);
            tail.RemoveRange(0, Math.Max(0, tail.Count - MaxBytes));
        }
    }
}
