namespace Lamella.Pathology;

/// <summary>Opens a whole-slide image in DICOM: a series with a file for each level, or several.</summary>
internal static class DicomSlide
{
    public const string Format = "dicom";

    /// <summary>What to do about a series with several slides, in a folder and in an archive.</summary>
    public const string FolderAdvice = "Move the files of each image into a folder of their own, or export each image as a series of "
        + "its own.";

    /// <inheritdoc cref="FolderAdvice"/>
    public const string ArchiveAdvice = "Ask the archive's administrator to store each image as a series of its own, then try again.";

    /// <summary>How far the edges of two levels may differ, because scanners round: a share of the side, and pixels.</summary>
    private const double MaxEdgeShare = 0.02, MaxEdgePixels = 2;

    /// <param name="path">Any file of the slide.</param>
    /// <exception cref="SlideException">The files are damaged, are no slide, or store pixels in a way that is not supported.</exception>
    public static ISlide Open(string path)
    {
        var series = DicomSeries.Of(path);
        if (series[0].OtherKind is { } kind)
            throw SlideException.Unsupported($"The file is {kind}, not a slide.", "Leave it out.");

        if (series.Select(h => h.Elements.Text(DicomTag.PatientId)).Where(id => id.Length > 0).Distinct().Count() > 1)
            throw SlideException.Unsupported("The files of its series name different patients.", FolderAdvice);

        // Copies of a file are one.
        var tissue = series.Where(h => h.IsTissue).OrderByDescending(h => h.Width).DistinctBy(h => h.NameIn(DicomTag.Instance)).ToList();
        if (tissue.Count == 0 && series.Any(h => h.Flavour.Length == 0))
            throw SlideException.Unsupported("It does not say whether it shows tissue or the label: ImageType is missing or incomplete.",
                "Export it again, with VOLUME as the third value of ImageType.");
        if (tissue.Count == 0)
            throw SlideException.Unsupported("The files only show the label or the whole glass.", "Export the slide's own images, too.");

        // Some scanners fill up each level to whole tiles. Such a level would show tissue in the wrong place, so a finer one is read.
        var finest = tissue[0];
        tissue.RemoveAll(h => !HasSameArea(h, finest) && HasSameArea(h, finest, padding: h.Elements.Number(DicomTag.Columns) ?? 0));
        var levels = new List<DicomLevel>();
        try
        {
            levels.AddRange(tissue.GroupBy(h => h.NameIn(DicomTag.Concatenation))
                .Select(parts => new DicomLevel([.. parts.OrderBy(h => h.Elements.Number(DicomTag.FirstFrame))])));
            if (levels.DistinctBy(l => (l.Width, l.Height)).Count() < levels.Count || !tissue.All(h => HasSameArea(h, finest)))
                throw SlideException.Unsupported("Its series contains several images: different areas, depths of focus or stains.",
                    FolderAdvice);
            var optics = finest.Elements.Items(DicomTag.Optics);
            return new TiledSlide(Format, levels, ResolutionOf(finest.Elements),
                [.. series.SelectMany(h => h.Identifying).Distinct().OrderBy(i => i.Kind).ThenBy(i => i.Where, StringComparer.Ordinal)])
            {
                Magnification = optics is [var first, ..] ? StatedMagnification.Parse(first.Text(DicomTag.ObjectivePower)) : null,
                HasColourProfile = optics.Append(finest.Elements).Any(elements => elements.Has(DicomTag.ColourProfile)),
            };
        }
        catch
        {
            levels.ForEach(level => level.Dispose());
            throw;
        }
    }

    /// <summary>Returns true if a level shows the same area of the glass as the finest, as far as their files state it.</summary>
    /// <param name="padding">Pixels that a coarser level may have beyond that area.</param>
    private static bool HasSameArea(DicomHeader level, DicomHeader finest, long padding = 0)
    {
        var microns = ResolutionOf(level.Elements)?.Mean;
        var scale = (microns / ResolutionOf(finest.Elements)?.Mean) ?? (finest.Width / (double)level.Width);
        var side = Math.Max(level.Width, level.Height);
        return Fits(level.Width, finest.Width / scale) && Fits(level.Height, finest.Height / scale)
            && IsNear(Shift(DicomTag.OriginX), side) && IsNear(Shift(DicomTag.OriginY), side);

        bool Fits(long length, double expected) =>
            IsNear(length - expected, length) || (scale > 1 && length > expected && length - expected < padding);

        double Shift(DicomTag axis) => ((OriginOf(level, axis) - OriginOf(finest, axis)) / microns) ?? 0;

        static bool IsNear(double pixels, long length) => Math.Abs(pixels) <= (MaxEdgeShare * length) + MaxEdgePixels;
    }

    /// <summary>Reads where the first pixel is on the glass, in micrometres; null if the file does not state it.</summary>
    public static double? OriginOf(DicomHeader file, DicomTag axis) =>
        file.Elements.Items(DicomTag.Origin) is [var origin, ..] && origin.Decimals(axis) is [var millimetres] ? millimetres * 1000 : null;

    /// <summary>Reads the size of a pixel, which is stated for all frames: rows first, in millimetres.</summary>
    private static Resolution? ResolutionOf(DicomDataSet elements) =>
        elements.Items(DicomTag.AllFrames).SelectMany(f => f.Items(DicomTag.PixelMeasures)).FirstOrDefault()
            ?.Decimals(DicomTag.PixelSpacing) is [> 0 and var y, > 0 and var x]
            ? new Resolution(x * 1000, y * 1000, ResolutionSource.Vendor) : null;
}
