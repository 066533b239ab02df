namespace Lamella.Transport;

/// <summary>Keeps the last few files that came in the site's stream, until an order needs them. Thread-safe.</summary>
internal sealed class SmallFiles
{
    /// <summary>Maximum size of the files that travel with a statement or with entries, in bytes.</summary>
    public const int MaxFileBytes = 64 << 10;

    private const int MaxCount = 8;

    private readonly List<(string Sha256, ReadOnlyMemory<byte> Content)> files = [];

    public void Add(ReadOnlyMemory<byte> content)
    {
        if (content.Length > MaxFileBytes)
            return;
        var sha256 = Convert.ToHexStringLower(SHA256.HashData(content.Span));
        lock (files)
        {
            if (files.Count == MaxCount)
                files.RemoveAt(0);
            files.Add((sha256, content));
        }
    }

    /// <summary>Removes a file and returns its content; null if it is not here.</summary>
    public ReadOnlyMemory<byte>? Remove(string sha256)
    {
        lock (files)
        {
            var index = files.FindIndex(file => file.Sha256 == sha256);
            if (index < 0)
                return null;
            var content = files[index].Content;
            files.RemoveAt(index);
            return content;
        }
    }
}
