namespace Lamella.Fuzz;

/// <summary>A file for parsers that take a path, alone in its folder.</summary>
internal sealed class ScratchFile : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private int count;

    /// <summary>Replaces the file's content and returns its path.</summary>
    public string Write(byte[] content)
    {
        var path = folder.File("input");
        File.WriteAllBytes(path, content);

        // Headers are cached by length and time, and the file system's clock is slower than a fuzzer.
        File.SetLastWriteTimeUtc(path, DateTime.UnixEpoch.AddSeconds(++count));
        return path;
    }

    /// <summary>Gets what a writer puts into the file.</summary>
    public byte[] Capture(Action<string> write)
    {
        var path = Write([]);
        write(path);
        return File.ReadAllBytes(path);
    }

    public void Dispose() => folder.Dispose();
}
