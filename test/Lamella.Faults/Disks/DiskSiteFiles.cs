namespace Lamella.Faults;

/// <summary>A site's updates and its register of releases on a simulated disk.</summary>
/// <param name="cutsUpdates">Says whether the site stores its next update without its end.</param>
internal sealed class DiskSiteFiles(SimulatedDisk disk, Func<bool> cutsUpdates) : IUpdateStore, IRecordStore
{
    public string Save(RunId run, Action<Stream> write)
    {
        using var content = new MemoryStream();
        write(content);
        if (cutsUpdates())
            content.SetLength(content.Length - sizeof(long));
        var sha256 = ToyTraining.NameOf(content.ToArray());
        disk.WriteDurably(() => disk.Blobs[sha256] = content.ToArray());
        return sha256;
    }

    public T? Read<T>(string path)
        where T : class => (T?)disk.Records.GetValueOrDefault(path);

    public void Replace<T>(string path, T record)
        where T : class => disk.WriteDurably(() => disk.Records[path] = record);
}
