namespace Lamella.Pathology;

/// <summary>Opens a whole-slide image in DICOM: a series with a file for each level, or several.</summary>
internal static class DicomSlide
{
    /// <summary>How far the edges of two levels may differ, because scanners round: a share of the side, and pixels.</summary>
    private const double MaxEdgeShare = 0.02, MaxEdgePixels = 2;

    /// <param name="path">Any file of the slide.</param>
    /// <exception cref="SlideException">The files are damaged, are no slide, or store pixels in a way that is not supported.</exception>
    public static ISlide Open(string path)
    {
        var series = DicomSeries.Of(path);
        if (series[0].OtherKind is { } kind)
            throw SlideException.Unsupported($"The file is {kind}, not a slide.", "Leave it out.");

        // Copies of a file are one.
        var tissue = series.Where(h => h.IsTissue).OrderByDescending(h => h.Width).DistinctBy(h => h.NameIn(DicomTag.Instance)).ToList();
        if (tissue.Count == 0)
            throw SlideException.Unsupported("The files only show the label or the whole glass.", "Export the slide's own images, too.");
        var levels = new List<DicomLevel>();
        try
        {
            levels.AddRange(tissue.GroupBy(h => h.NameIn(DicomTag.Concatenation))
                .Select(parts => new DicomLevel([.. parts.OrderBy(h => h.Elements.Number(DicomTag.FirstFrame))])));
            if (levels.DistinctBy(l => (l.Width, l.Height)).Count() < levels.Count || !tissue.All(h => HasSameArea(h, tissue[0])))
                throw SlideException.Unsupported("Its series contains several images: different areas, depths of focus or stains.",
                    "Move the files of each image into a folder of their own, or export each image as a series of its own.");
            return new TiledSlide("dicom", levels, ResolutionOf(tissue[0].Elements),
                [.. series.SelectMany(h => h.Identifying).Distinct().OrderBy(i => i.Kind).ThenBy(i => i.Where, StringComparer.Ordinal)]);
        }
        catch
        {
            levels.ForEach(level => level.Dispose());
            throw;
        }
    }

    /// <summary>Returns true if a level shows the same area of the glass as the finest, as far as their files state it.</summary>
    private static bool HasSameArea(DicomHeader level, DicomHeader finest)
    {
        var microns = ResolutionOf(level.Elements)?.Mean;
        var scale = (microns / ResolutionOf(finest.Elements)?.Mean) ?? (finest.Width / (double)level.Width);
        var side = Math.Max(level.Width, level.Height);
        return IsNear(level.Width - (finest.Width / scale), level.Width) && IsNear(level.Height - (finest.Height / scale), level.Height)
            && IsNear(Shift(DicomTag.OriginX), side) && IsNear(Shift(DicomTag.OriginY), side);

        double Shift(DicomTag axis) => ((OriginOf(level, axis) - OriginOf(finest, axis)) / microns) ?? 0;

        static bool IsNear(double pixels, long length) => Math.Abs(pixels) <= (MaxEdgeShare * length) + MaxEdgePixels;
    }

    /// <summary>Reads where the first pixel is on the glass, in micrometres; null if the file does not state it.</summary>
    private static double? OriginOf(DicomHeader file, DicomTag axis) =>
        file.Elements.Items(DicomTag.Origin) is [var origin, ..] && origin.Decimals(axis) is [var millimetres] ? millimetres * 1000 : null;

    /// <summary>Reads the size of a pixel, which is stated for all frames: rows first, in millimetres.</summary>
    private static Resolution? ResolutionOf(DicomDataSet elements) =>
        elements.Items(DicomTag.AllFrames).SelectMany(f => f.Items(DicomTag.PixelMeasures)).FirstOrDefault()
            ?.Decimals(DicomTag.PixelSpacing) is [> 0 and var y, > 0 and var x]
            ? new Resolution(x * 1000, y * 1000, ResolutionSource.Vendor) : null;
}
