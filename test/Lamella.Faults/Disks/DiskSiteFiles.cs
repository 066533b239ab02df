namespace Lamella.Faults;

/// <summary>A site's updates and its register of releases on a simulated disk.</summary>
internal sealed class DiskSiteFiles(SimulatedDisk disk) : IUpdateStore, IRecordStore
{
    public void Save(RunId run, string sha256, Action<Stream> write)
    {
        if (disk.Blobs.ContainsKey(sha256))
            return;
        using var content = new MemoryStream();
        write(content);
        disk.WriteDurably(() => disk.Blobs[sha256] = content.ToArray());
    }

    public string Save(RunId run, Action<Stream> write)
    {
        using var content = new MemoryStream();
        write(content);
        var sha256 = ToyTraining.NameOf(content.ToArray());
        disk.WriteDurably(() => disk.Blobs[sha256] = content.ToArray());
        return sha256;
    }

    public T? Read<T>(string path)
        where T : class => (T?)disk.Records.GetValueOrDefault(path);

    public void Replace<T>(string path, T record)
        where T : class => disk.WriteDurably(() => disk.Records[path] = record);
}
