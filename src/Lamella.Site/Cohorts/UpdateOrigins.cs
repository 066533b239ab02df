namespace Lamella.Site;

/// <summary>
/// Records the data behind each update of a study in <c>PROTOCOLHASH.made</c>, before the update can leave, and the patients drawn from
/// each cohort in <c>PROTOCOLHASH.drawn</c>. The first record of an update counts.
/// </summary>
internal sealed class UpdateOrigins(SiteFolder folder)
{
    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    /// <summary>Gets whether the patients drawn from a cohort for a run are recorded.</summary>
    public bool HasDrawnPatients(RunId run, string fingerprint) =>
        Lines<DrawnPatients>(DrawnFile(run.ProtocolSha256)).Any(d => d.Fingerprint == fingerprint && d.Seed == run.Seed);

    /// <summary>Records the patients drawn from a cohort, for each seed that is not recorded yet.</summary>
    public void NoteDrawn(string protocolSha256, CohortDescription cohort)
    {
        DurableFile.CreateFolder(folder.Studies);
        var known = DrawnOf(protocolSha256);
        foreach (var split in cohort.Splits.Where(s => !known.Any(d => d.Fingerprint == cohort.Fingerprint && d.Seed == s.Seed)))
            Append(DrawnFile(protocolSha256), new DrawnPatients(cohort.Fingerprint, split.Seed,
                [.. split.Trains.Select(p => cohort.Patients[p])], [.. split.Tests.Select(p => cohort.Patients[p])]));
    }

    /// <summary>Records the data behind an update or a scored model.</summary>
    public void Note(string protocolSha256, UpdateOrigin origin)
    {
        DurableFile.CreateFolder(folder.Studies);
        Append(MadeFile(protocolSha256), origin);
    }

    /// <summary>Gets whether any work for a study is recorded.</summary>
    internal bool Contains(string protocolSha256) => File.Exists(MadeFile(protocolSha256));

    /// <summary>Gets all records of a study by hash, oldest first.</summary>
    public ILookup<string, UpdateOrigin> Of(string protocolSha256) =>
        Lines<UpdateOrigin>(MadeFile(protocolSha256)).ToLookup(o => o.What, StringComparer.Ordinal);

    /// <summary>Gets the patients drawn for a study.</summary>
    public IReadOnlyList<DrawnPatients> DrawnOf(string protocolSha256) => [.. Lines<DrawnPatients>(DrawnFile(protocolSha256))];

    /// <summary>Gets whether a patient was ever drawn from one of these cohorts.</summary>
    public bool WasDrawn(IEnumerable<SiteCohort> cohorts, string patient)
    {
        if (!Directory.Exists(folder.Studies))
            return false;
        var names = cohorts.Select(c => c.NameOf(patient)).ToList();
        return Directory.EnumerateFiles(folder.Studies, "*.drawn").SelectMany(Lines<DrawnPatients>)
            .Any(d => names.Exists(n => d.Train.Contains(n) || d.Test.Contains(n)));
    }

    private static void Append<T>(string path, T line)
    {
        using var file = new FileStream(path, FileMode.Append, FileAccess.Write);
        DurableFile.Append(file, [.. JsonSerializer.SerializeToUtf8Bytes(line, Json), (byte)'\n']);
    }

    /// <summary>Reads a file's lines; skips a line that a crash cut short, and the text appended to it.</summary>
    private static IEnumerable<T> Lines<T>(string path)
        where T : class
    {
        foreach (var line in File.Exists(path) ? File.ReadLines(path) : [])
        {
            T read;
            try
            {
                read = FormatVersion.Deserialize<T>(path, Encoding.UTF8.GetBytes(line), Json);
            }
            catch (JsonException)
            {
                continue;
            }

            yield return read;
        }
    }

    private string MadeFile(string protocolSha256) => Path.Combine(folder.Studies, protocolSha256 + ".made");

    private string DrawnFile(string protocolSha256) => Path.Combine(folder.Studies, protocolSha256 + ".drawn");
}
