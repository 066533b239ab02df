namespace Lamella.Site;

/// <summary>
/// Stores the roster of each study, <c>PROTOCOLHASH.roster</c>. It is made before the site first works for the study, from the files
/// that were approved. Only further work on newly approved files replaces it.
/// </summary>
internal sealed class StudyRosters(SiteFolder folder)
{
    private const string Extension = ".roster";

    /// <summary>Orders and withdrawals arrive on different threads.</summary>
    private static readonly Lock Writing = new();

    /// <summary>The roster that was read last: every round needs it.</summary>
    private volatile StoredRoster? last;

    /// <returns>Null if the site has not worked for the study, or only with 0.3.0 or earlier.</returns>
    public StoredRoster? Find(string study)
    {
        var file = FileOf(study);
        var status = FileStatus.Of(file);
        if (last is { } known && known.File == file && known.Status == status)
            return known;
        if (Roster.Read(file) is not { } roster)
            return null;
        return last = new StoredRoster(roster, file, status, Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file))));
    }

    public void Save(string study, Roster roster)
    {
        lock (Writing)
        {
            var continued = Find(study) is { } earlier ? roster.WithFoldsOf(earlier.Roster) : roster;
            continued.Write(FileOf(study));
        }
    }

    /// <summary>Removes a patient who has withdrawn consent from all rosters, and deletes the tables that were made of them.</summary>
    public void Remove(string patient)
    {
        if (!Directory.Exists(folder.Studies))
            return;
        lock (Writing)
        {
            foreach (var file in Directory.GetFiles(folder.Studies, "*" + Extension))
                Roster.Read(file)?.Without(patient).Write(file);
        }

        // A roster can be listed before the study begins. Its secret exists from then on.
        foreach (var secret in Directory.GetFiles(folder.Studies, StudySecrets.FileOf("", "*")))
            DurableFile.Delete(ListFolderOf(Path.GetFileNameWithoutExtension(secret)));
    }

    /// <summary>Gets the folder in which workers list a study's roster with the hospital's own names.</summary>
    public string ListFolderOf(string study) => Path.Combine(folder.ViewerOf(study), "roster");

    private string FileOf(string study) => Path.Combine(folder.Studies, study + Extension);
}

/// <summary>A roster with its file.</summary>
internal sealed record StoredRoster(Roster Roster, string File, FileStatus? Status, string Sha256);
