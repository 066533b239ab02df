namespace Lamella.Site;

/// <summary>
/// Stores the updates that the site sends. They are copied out of the worker's folder and the copy is hashed, so that the worker cannot
/// change them after the check.
/// </summary>
/// <param name="folder">A folder that workers cannot see.</param>
internal sealed class UpdateStore(string folder)
{
    /// <summary>The coordinator may have lost the last update, so the previous one is kept too.</summary>
    private const int MaxUpdates = 2;

    /// <summary>Gets the path of an update; null when it no longer exists.</summary>
    public string? Find(string sha256) => File.Exists(PathOf(sha256)) ? PathOf(sha256) : null;

    /// <summary>Imports a worker's file; returns null when it does not match the worker's report.</summary>
    public string? Import(string path, UpdateMade report)
    {
        using var source = JobFolder.OpenRegularFile(path);
        if (source is null || source.Length != report.Bytes || !report.Update.All(char.IsAsciiHexDigitLower)
            || report.Update.Length != 2 * SHA256.HashSizeInBytes)
            return null;
        if (Find(report.Update) is { } there)
            return there;
        return Save(report.Update, target =>
        {
            var buffer = new byte[1 << 16];
            for (var left = report.Bytes; left > 0;)
            {
                var read = source.Read(buffer, 0, (int)Math.Min(buffer.Length, left));
                if (read == 0)
                    break;
                target.Write(buffer, 0, read);
                left -= read;
            }
        });
    }

    /// <summary>Stores released sums as an update.</summary>
    public UpdateMade Save(ColumnSums sums, UpdateMade report)
    {
        using var content = new MemoryStream();
        sums.Write(content);
        report = report with { Update = Convert.ToHexStringLower(SHA256.HashData(content.ToArray())), Bytes = content.Length };
        if (Find(report.Update) is null)
            Save(report.Update, content.WriteTo);
        return report;
    }

    /// <summary>Writes a file under its hash; returns null when the hash differs.</summary>
    private string? Save(string sha256, Action<Stream> write)
    {
        var arriving = Path.Combine(folder, "arriving");
        string found;
        DurableFile.CreateFolder(folder);
        DurableFile.Replace(arriving, write);
        using (var copy = File.OpenRead(arriving))
            found = Convert.ToHexStringLower(SHA256.HashData(copy));
        if (found != sha256)
        {
            File.Delete(arriving);
            return null;
        }

        File.Move(arriving, PathOf(found));
        foreach (var old in new DirectoryInfo(folder).EnumerateFiles().OrderByDescending(f => f.LastWriteTimeUtc).Skip(MaxUpdates).ToList())
            old.Delete();
        return PathOf(found);
    }

    private string PathOf(string sha256) => Path.Combine(folder, sha256);
}
