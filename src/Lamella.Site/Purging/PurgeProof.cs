namespace Lamella.Site;

/// <summary>
/// Proves that a study's data were deleted at a site: <c>purges/PROTOCOLHASH.json</c>. While it is incomplete, a repeated purge continues.
/// </summary>
internal sealed record PurgeProof
{
    /// <summary>The current version of the file format.</summary>
    public const int CurrentSchema = 1;

    /// <summary>Gets the version of the file format.</summary>
    public int Schema { get; init; } = CurrentSchema;

    /// <summary>Gets the hash of the study's protocol.</summary>
    public required string Study { get; init; }

    /// <summary>Gets the study's short name.</summary>
    public required string Name { get; init; }

    /// <summary>Gets the account that requested the purge, or "retention" for the policy's retention time.</summary>
    public required string By { get; init; }

    /// <summary>Gets when the purge was requested.</summary>
    public required DateTimeOffset Asked { get; init; }

    /// <summary>Gets when the deletion was complete and checked; null before that.</summary>
    public DateTimeOffset? Done { get; init; }

    /// <summary>Gets the deleted files by kind.</summary>
    public IReadOnlyList<PurgedKind> Deleted { get; init; } = [];

    /// <summary>Gets the study's tissue pages. Those that could not be deleted are also in <see cref="Found"/>.</summary>
    public IReadOnlyList<TissuePage> Pages { get; init; } = [];

    /// <summary>Gets how many names the check searched for: hashes of the protocol, models, updates and other files of the study.</summary>
    public int SearchedFor { get; init; }

    /// <summary>Gets the number of searched files.</summary>
    public int SearchedFiles { get; init; }

    /// <summary>Gets the number of searched bytes.</summary>
    public long SearchedBytes { get; init; }

    /// <summary>Gets the files that name the study and are kept.</summary>
    public IReadOnlyList<KeptFile> Kept { get; init; } = [];

    /// <summary>Gets other files that name the study; empty unless the purge has missed something.</summary>
    public IReadOnlyList<string> Found { get; init; } = [];

    /// <summary>Gets whether everything was deleted and nothing was found afterwards.</summary>
    public bool IsComplete => Done is not null && Found.Count == 0;

    /// <summary>Gets the description that was stored with the proof.</summary>
    public IReadOnlyList<string> Words { get; init; } = [];

    /// <summary>Deletes what this process still finds of the pages. The site's service cannot see or change every folder.</summary>
    /// <returns>The pages that were deleted.</returns>
    internal IReadOnlyList<TissuePage> DeleteRemainingPages() =>
        [.. Pages.Select(page => new TissuePage(page.Folder, page.Kind).Count(Study)).Where(p => p.Files > 0 && p.TryDelete(Study))];

    /// <summary>Describes the purge in sentences.</summary>
    internal IEnumerable<string> Describe()
    {
        yield return Deleted.Count == 0
            ? $"This site had no data of study {Name} ({Readable.Hash(Study)})."
            : $"Deleted data of study {Name} ({Readable.Hash(Study)}): "
                + $"{string.Join(", ",
                    Deleted.Select(d => $"{d.Kind} ({d.Files:N0}, {d.Bytes:N0} bytes)"))}.";
        if (Done is not { } done)
        {
            yield return "The deletion is not complete yet.";
            yield break;
        }

        foreach (var page in Pages)
        {
            yield return Found.Contains(page.Folder) ? $"Deleting the tissue page in {page.Folder} failed. Check its permissions."
                : page.Files > 0 ? $"Deleted the tissue page in {page.Folder} ({page.Files:N0}, {page.Bytes:N0} bytes)."
                : $"The site sees no files of the study in {page.Folder}. If the tissue page was moved, delete it yourself.";
        }

        yield return $"Then {SearchedFiles:N0} files of the site's folder ({SearchedBytes:N0} bytes) were searched for "
                + $"{SearchedFor:N0} names of "
                + $"the study, {done.UtcDateTime:yyyy-MM-dd HH:mm} UTC: "
                + $"{(Found.Count == 0 ? "only the files below contain them" : "FOUND in " + string.Join(", ", Found))}.";
        foreach (var kept in Kept)
            yield return $"{kept.File} is kept: {kept.Why}";
    }
}
