using System.Text.Encodings.Web;

namespace Lamella.Site;

/// <summary>
/// Stores a proof for each purged study. As soon as a proof exists, the site does no more work for the study. Thread-safe.
/// </summary>
internal sealed class PurgeRecords(SiteFolder folder)
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        IgnoreReadOnlyProperties = true
    };

    /// <summary>Gets whether the purge of a study has started.</summary>
    public bool Contains(string study) => File.Exists(FileOf(study));

    /// <summary>Gets the proof of a study; null when it was not purged.</summary>
    public PurgeProof? Find(string study) => Read(FileOf(study));

    /// <summary>Gets the proofs of interrupted purges.</summary>
    public IReadOnlyList<PurgeProof> FindUnfinished() =>
        Directory.Exists(folder.Purges) ? [.. Directory.EnumerateFiles(folder.Purges, "*.json").Order(StringComparer.Ordinal).Select(Read)
            .OfType<PurgeProof>().Where(p => p.Done is null)] : [];

    /// <summary>Saves a proof durably; replaces an earlier one.</summary>
    public void Save(PurgeProof proof) => JsonFile.Replace(FileOf(proof.Study), proof, Json);

    /// <summary>Gets the path of a study's proof.</summary>
    public string FileOf(string study) => Path.Combine(folder.Purges, study + ".json");

    private static PurgeProof? Read(string path)
    {
        var proof = JsonFile.Read<PurgeProof>(path, Json);
        FormatVersion.Require(path, proof?.Schema ?? PurgeProof.CurrentSchema, PurgeProof.CurrentSchema);
        return proof;
    }
}
