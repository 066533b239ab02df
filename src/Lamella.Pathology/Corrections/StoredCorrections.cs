namespace Lamella.Pathology;

/// <summary>
/// Keeps what pathologists have corrected in a store, so that every later extraction follows it. The files are named by the slides'
/// pseudonyms, which stay the same when a slide is renamed.
/// </summary>
internal sealed class StoredCorrections(string store)
{
    private readonly string folder = Path.Combine(store, "private", "corrections");

    public bool IsExcluded(string slide) => File.Exists(ExclusionOf(slide));

    public void Exclude(string slide) => DurableFile.ReplaceText(ExclusionOf(slide), "");

    public void Include(string slide) => DurableFile.Delete(ExclusionOf(slide));

    /// <summary>Finds the file of a slide's uploaded outlines; null without one.</summary>
    public string? FindOutlines(string slide) => File.Exists(OutlinesOf(slide)) ? OutlinesOf(slide) : null;

    /// <summary>Gets the SHA-256 of that file; null without one.</summary>
    public string? HashOutlines(string slide) => FindOutlines(slide) is { } file ? FileDigest.Sha256(file) : null;

    public void SaveOutlines(string slide, byte[] content) => DurableFile.Replace(OutlinesOf(slide), stream => stream.Write(content));

    public void RemoveOutlines(string slide) => DurableFile.Delete(OutlinesOf(slide));

    /// <summary>Gets whether a slide's outlines have changed since it was extracted.</summary>
    public bool IsPending(SlideRecord slide) => HashOutlines(slide.Slide) != slide.Measures.UploadedOutlines;

    /// <summary>Gives a store that does not exist yet these corrections, and the key by which they name the slides.</summary>
    public void PassOn(string other)
    {
        var files = Directory.Exists(folder) ? Directory.GetFiles(folder) : [];
        foreach (var file in files.Prepend(SlideStore.KeyIn(store)))
        {
            using var source = File.OpenRead(file);
            DurableFile.Replace(Path.Combine(other, Path.GetRelativePath(store, file)), source.CopyTo);
        }
    }

    private string ExclusionOf(string slide) => Path.Combine(folder, slide + ".excluded");

    private string OutlinesOf(string slide) => Path.Combine(folder, slide + ".outlines");
}
