using System.Collections.Concurrent;
using System.Collections.Frozen;

namespace Lamella.Pathology;

/// <summary>
/// Finds the files of a DICOM slide: one for each level, and photos of label and glass. They lie in one folder and name the same series.
/// </summary>
internal static class DicomSeries
{
    /// <summary>Files whose headers are kept, so that each slide of a large folder need not read them all again.</summary>
    private const int MaxKnown = 100_000;

    /// <summary>Endings of other kinds of file, and of unfinished copies: these are not opened to look for DICOM's mark.</summary>
    private static readonly FrozenSet<string> OtherEndings = FrozenSet.ToFrozenSet(
        [
            .. SlideSearch.Extensions.Where(ending => ending != ".dcm"), ".bmp", ".gif", ".jp2", ".svg", ".webp", ".csv", ".tsv", ".txt",
            ".log", ".md", ".json", ".geojson", ".xml", ".yaml", ".yml", ".html", ".pdf", ".doc", ".docx", ".xls", ".xlsx", ".zip", ".gz",
            ".tar", ".7z", ".h5", ".npy", ".npz", ".pt", ".safetensors", ".parquet", ".qpdata", ".part", ".filepart", ".tmp",
            ".db", ".ini", ".lnk", ".md5", ".sha256", ".py", ".sh", ".pptx", ".ods", ".odt", ".pkl",
        ], StringComparer.OrdinalIgnoreCase);

    private static readonly ConcurrentDictionary<string, (long Bytes, DateTime Changed, DicomHeader? Header)> Known = [];

    /// <summary>Gets the files of the slide that a file belongs to, in ordinal order.</summary>
    /// <exception cref="SlideException">The file is damaged.</exception>
    public static IReadOnlyList<DicomHeader> Of(string path)
    {
        path = Path.GetFullPath(path);
        var own = Find(path) ?? DicomHeader.Read(path);
        return own.Series.Length == 0 ? [own]
            : [.. ListHeaders(Path.GetDirectoryName(path)!).Where(h => h.File != path && h.Series == own.Series).Append(own)
                .OrderBy(h => h.File, StringComparer.Ordinal)];
    }

    /// <summary>Lists the headers of a folder's DICOM files.</summary>
    public static IEnumerable<DicomHeader> ListHeaders(string folder) =>
        Directory.EnumerateFiles(folder).Where(IsCandidate).Select(Find).OfType<DicomHeader>();

    /// <summary>Finds the DICOM objects among a folder's files.</summary>
    /// <returns>
    /// For each, the file by which its slide is known: the finest level of its series, or the first file of a series without levels. A
    /// file that names no series is one of its own. A list of files has none.
    /// </returns>
    public static Dictionary<string, string?> FindIn(IEnumerable<string> files)
    {
        var found = files.Where(IsCandidate).Select(f => (File: f, Header: Find(f))).Where(f => f.Header is not null).ToList();
        var slideOf = found.ToDictionary(f => f.File, _ => (string?)null);
        foreach (var series in found.Where(f => !f.Header!.IsList).GroupBy(f => f.Header!.NameIn(DicomTag.Series)))
        {
            var finest = series.OrderByDescending(f => f.Header!.IsTissue ? f.Header.Width : 0).ThenBy(f => f.File, StringComparer.Ordinal);
            var slide = finest.First().File;
            foreach (var (file, _) in series)
                slideOf[file] = slide;
        }

        return slideOf;
    }

    /// <summary>Gets whether a file may be DICOM by its name: archives call their files anything.</summary>
    public static bool IsCandidate(string file) => !Path.GetFileName(file).StartsWith('.')
        && !OtherEndings.Contains(Path.GetExtension(file)) && !UnsupportedFormats.Contains(file);

    /// <summary>Gets a file's header; null if it is not DICOM or cannot be read.</summary>
    public static DicomHeader? Find(string path)
    {
        path = Path.GetFullPath(path);
        try
        {
            // It may be gone since it was listed. Pipes have no length, and would wait for ever.
            if (SlideOpener.Resolve(path) is not { Exists: true, Length: > 0 } file)
                return null;
            if (Known.TryGetValue(path, out var known) && known.Bytes == file.Length && known.Changed == file.LastWriteTimeUtc)
                return known.Header;
            if (Known.Count >= MaxKnown)
                Known.Clear();
            var header = DicomHeader.IsDicom(path) ? DicomHeader.Read(path) : null;
            Known[path] = (file.Length, file.LastWriteTimeUtc, header);
            return header;
        }
        catch (Exception fault) when (fault is SlideException or IOException or UnauthorizedAccessException)
        {
            // Opening it will say why.
            return null;
        }
    }
}
