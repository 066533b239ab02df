namespace Lamella.Pathology;

/// <summary>Finds the files of many slides. It lists a folder of DICOM files once, however many slides it has. Not thread-safe.</summary>
internal sealed class SlideFileIndex
{
    private readonly Dictionary<string, ILookup<string, string>> seriesByFolder = [];

    /// <summary>Gets the files of a slide; only the given one if its folder is unreadable.</summary>
    /// <param name="path">Full path of the file by which the slide is known.</param>
    public IReadOnlyList<string> GetFiles(string path)
    {
        try
        {
            if (!DicomSeries.IsCandidate(path) || DicomSeries.Find(path) is not { Series.Length: > 0 } own)
                return [path, .. SlideOpener.ListMiraxParts(path)];
            var folder = Path.GetDirectoryName(path)!;
            if (!seriesByFolder.TryGetValue(folder, out var series))
                seriesByFolder[folder] = series = DicomSeries.ListHeaders(folder).ToLookup(h => h.Series, h => h.File);
            return [.. series[own.Series].Union([path])];
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Opening the slide will say why.
            return [path];
        }
    }

    /// <summary>Gets the size of all files of a slide, and when the last of them was changed.</summary>
    public (long Bytes, DateTimeOffset Changed) Measure(string path)
    {
        // Use the target of a link, because it may now point to another slide.
        var files = GetFiles(path).Select(SlideOpener.Resolve).Where(file => file.Exists).ToList();
        return files.Count > 0 ? (files.Sum(file => file.Length), files.Max(file => file.LastWriteTimeUtc)) : (0, default);
    }
}
