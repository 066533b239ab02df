namespace Lamella.Pathology;

/// <summary>Opens slides. Reports a file as damaged only if every byte is readable; otherwise it is unreachable.</summary>
internal static class SlideOpener
{
    /// <summary>Opens a slide. The caller must dispose it.</summary>
    /// <param name="path">The file; for MIRAX, the <c>.mrxs</c> file.</param>
    /// <param name="hasAllScenes">True to read all images of a TIFF file that have its resolution and are not named as photos.</param>
    /// <exception cref="SlideException">The file is not a slide, damaged, unreadable or unreachable, or needs another library.</exception>
    public static ISlide Open(string path, ShareRetryOptions? retry = null, bool hasAllScenes = false,
        CancellationToken cancellationToken = default)
    {
        UnsupportedFormats.Refuse(path);
        return new ReopeningSlide(path, retry ?? new ShareRetryOptions(), file => OpenOnce(file, hasAllScenes), cancellationToken);
    }

    /// <summary>Gets the files of a slide: the file itself and, for MIRAX, the folder next to it; for DICOM, all of its series.</summary>
    internal static IEnumerable<string> FilesOf(string path)
    {
        if (DicomHeader.IsDicom(path))
        {
            foreach (var file in DicomSeries.Of(path))
                yield return file.File;
            yield break;
        }

        foreach (var file in ListMiraxParts(path).Prepend(path))
            yield return file;
    }

    /// <summary>Gets a file, or the target of a link.</summary>
    internal static FileInfo Resolve(string path)
    {
        var file = new FileInfo(path);
        return file.Exists && file.ResolveLinkTarget(returnFinalTarget: true) is FileInfo target ? target : file;
    }

    /// <summary>Lists the files in the folder next to a MIRAX slide; none for other slides.</summary>
    internal static IEnumerable<string> ListMiraxParts(string path) =>
        IsMirax(path) && Directory.Exists(PartsOf(path)) ? Directory.EnumerateFiles(PartsOf(path)).Order(StringComparer.Ordinal) : [];

    /// <summary>Gets the numbers by which the hospital's own table may know a slide: those in a DICOM slide.</summary>
    internal static IReadOnlyList<string> IdsOf(string path) => DicomSeries.Find(path)?.Ids ?? [];

    private static bool IsMirax(string path) => Path.GetExtension(path).Equals(".mrxs", StringComparison.OrdinalIgnoreCase);

    private static string PartsOf(string path) => Path.ChangeExtension(path, null);

    private static ISlide OpenOnce(string path, bool hasAllScenes)
    {
        if (ListMiraxParts(path).Prepend(path).Any(SpecialFile.Is))
            throw SlideException.Unreadable("it, or a part of it, is a pipe or device", remedy: "Replace it with the slide's file.");
        if (Resolve(path).Length == 0)
            throw SlideException.Unreadable("it is empty");
        if (DicomHeader.IsDicom(path))
            return DicomSlide.Open(path);
        if (IsMirax(path) && !Directory.Exists(PartsOf(path)))
            throw SlideException.Unreadable("the folder with the parts of "
                + "this MIRAX slide is missing", remedy: "Copy the folder of the same name next to the file.");
        return OmeTiff.Open(path, hasAllScenes) ?? PlainTiff.Open(path, hasAllScenes, OpenFirstImage) ?? OpenFirstImage(path);
    }

    private static ISlide OpenFirstImage(string path)
    {
        if (PictureSlide.IsPicture(path) && RgbJpegTiff.Open(path) is { } slide)
            return slide;
        if (PictureSlide.IsPicture(path) && (OpenSlideLibrary.Version is null || OpenSlideSlide.Detect(path) is null))
            return PictureSlide.Open(path);
        return DirectJpegSlide.Wrap(OpenSlideSlide.Open(path), path);
    }
}
