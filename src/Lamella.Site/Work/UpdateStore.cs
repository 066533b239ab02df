namespace Lamella.Site;

/// <summary>Stores updates as files, in a folder of the study that workers cannot see.</summary>
internal sealed class UpdateStore(SiteFolder site) : IUpdateStore
{
    /// <summary>The coordinator may have lost the last update, so the previous one is kept too.</summary>
    private const int MaxUpdates = 2;

    /// <summary>Gets the path of an update; null when it no longer exists.</summary>
    public string? Find(RunId run, string sha256) => Path.Combine(FolderOf(run), sha256) is var path && File.Exists(path) ? path : null;

    public string Save(RunId run, Action<Stream> write)
    {
        var sha256 = DurableFile.CreateByHash(FolderOf(run), write);
        DeleteOlder(run, sha256);
        return sha256;
    }

    private void DeleteOlder(RunId run, string sha256)
    {
        var others = new DirectoryInfo(FolderOf(run)).GetFiles().Where(file => file.Name != sha256)
            .OrderBy(file => file.Extension == DurableFile.TemporaryExtension).ThenByDescending(file => file.LastWriteTimeUtc);
        foreach (var old in others.Skip(MaxUpdates - 1))
            old.Delete();
    }

    private string FolderOf(RunId run) => Path.Combine(site.JobsOf(run.ProtocolSha256), JobFolder.Updates, JobFolder.NameOf(run));
}
