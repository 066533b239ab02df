namespace Lamella.Site;

/// <summary>
/// Stores mask records as <c>studies/PROTOCOLHASH.masks</c>. Each file names its own place on the disk, so that one restored from a backup
/// counts as lost: it may have forgotten a file that was sent.
/// </summary>
internal sealed class MaskFiles(SiteFolder folder) : IMaskStore
{
    private const string Extension = ".masks";

    public MaskRecord? Read(string study, int attempt)
    {
        try
        {
            using var file = File.OpenRead(PathOf(study));
            return JsonSerializer.Deserialize<Stored>(file, JsonSerializerOptions.Web) is { Record: { } record } stored
                && stored.Identity == FileStatus.GetIdentity(file.SafeFileHandle) && record.Attempt == attempt ? record : null;
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException or JsonException)
        {
            return null;
        }
    }

    public void Save(string study, MaskRecord record) => DurableFile.Replace(PathOf(study), file => JsonSerializer.Serialize(
        file, new Stored(FileStatus.GetIdentity(((FileStream)file).SafeFileHandle), record), JsonSerializerOptions.Web));

    public void KeepOnly(IReadOnlyCollection<string> studies)
    {
        foreach (var file in Directory.Exists(folder.Studies) ? Directory.GetFiles(folder.Studies, "*" + Extension) : [])
        {
            if (!studies.Contains(Path.GetFileNameWithoutExtension(file)))
                DurableFile.Delete(file);
        }
    }

    private string PathOf(string study) => Path.Combine(folder.Studies, study + Extension);

    private sealed record Stored(string Identity, MaskRecord Record);
}
