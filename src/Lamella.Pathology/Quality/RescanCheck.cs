namespace Lamella.Pathology;

/// <summary>Finds a patient's DICOM series that show the same glass slide: rescans, and levels that are stored as series.</summary>
/// <remarks>
/// The latest scan is used, unless only an earlier one is sharp and fine enough. Different stains and separate areas of one scan
/// all count. A barcode is a placeholder if several patients have it, if it has no digit from 1 to 9, or if it is the number of the
/// case or the patient.
/// </remarks>
internal sealed class RescanCheck
{
    /// <summary>A shorter label, such as A1, recurs in a patient's next case.</summary>
    private const int MinUniqueLength = 6;

    /// <summary>Share by which the sides of two levels may differ, because scanners fill them up to whole tiles.</summary>
    private const double MaxSideDifference = 0.1;

    private readonly List<SlideRecord> slides;
    private readonly HashSet<string> sharedBarcodes;

    /// <param name="usable">Usable slides that have a patient.</param>
    public RescanCheck(IEnumerable<SlideRecord> usable)
    {
        slides = [.. usable.Where(slide => slide.Description is { Series.Length: > 0 })];
        var patientsByBarcode = slides.GroupBy(slide => slide.Description!.Glass, slide => slide.Patient);
        sharedBarcodes = [.. patientsByBarcode.Where(patients => patients.Distinct().Count() > 1).Select(patients => patients.Key)];
    }

    /// <summary>Gets a slide's barcode; empty for a placeholder, such as UNKNOWN, 0000 or the number of the whole case.</summary>
    public string BarcodeOf(SlideRecord slide)
    {
        if (slide.Description is not { Glass: var glass } described)
            return "";
        var isPlaceholder = !glass.AsSpan().ContainsAnyInRange('1', '9') || sharedBarcodes.Contains(glass)
            || glass == described.Accession || glass == described.PatientId;
        return isPlaceholder ? "" : glass;
    }

    /// <summary>Lists the scans that another replaces.</summary>
    public IEnumerable<(string File, Finding Finding)> Find()
    {
        foreach (var own in slides.GroupBy(slide => slide.Patient))
        {
            var used = new List<SlideRecord>();
            foreach (var slide in OrderBestFirst([.. own]))
            {
                if (used.Find(other => ShowSameTissue(slide, other)) is { } better)
                    yield return (slide.File, CreateFinding(better));
                else
                    used.Add(slide);
            }
        }
    }

    private static Finding CreateFinding(SlideRecord used)
    {
        const string Words = "Another series shows the same glass slide, and studies use only that one. To use this one, exclude the other";
        return new Finding(FindingCodes.Rescan, SlideVerdict.Warning, Words) { UsedFile = used.File }.Then(SlideSteps.Exclude);
    }

    /// <summary>Prefers the finest level of a scan, then a sharp scan, and then the latest: a failed scan is repeated.</summary>
    private static IEnumerable<SlideRecord> OrderBestFirst(List<SlideRecord> own) => own
        .OrderBy(slide => own.Exists(other => AreLevels(slide, other) && other.Width > slide.Width))
        .ThenBy(slide => slide.Has(FindingCodes.OutOfFocus) || slide.Has(FindingCodes.CoarseResolution))
        .ThenByDescending(slide => slide.Description!.Scanned, StringComparer.Ordinal)
        .ThenByDescending(slide => slide.Width)
        .ThenBy(slide => slide.Digest, StringComparer.Ordinal);

    private bool ShowSameTissue(SlideRecord one, SlideRecord other)
    {
        // A glass can be stained again, and some laboratories give all slides of a block one number.
        if (one.Slide == other.Slide || HaveDifferentStains(one, other) || AreSeparateAreas(one, other))
            return false;
        if (AreLevels(one, other))
            return true;
        var barcode = BarcodeOf(one);
        var isUnique = barcode.Length >= MinUniqueLength || one.Description!.Accession == other.Description!.Accession;
        return barcode.Length > 0 && barcode == BarcodeOf(other) && isUnique;
    }

    private static bool HaveDifferentStains(SlideRecord one, SlideRecord other)
    {
        var stain = SlideStain.Of(one);
        return stain.Length > 0 && !Stains.Matches(stain, SlideStain.Of(other));
    }

    /// <summary>Gets whether two series have one area of one scan at different resolutions.</summary>
    private static bool AreLevels(SlideRecord one, SlideRecord other)
    {
        if (!ShareCoordinates(one, other) || one.Description!.Glass != other.Description!.Glass)
            return false;
        var scale = PixelSizeOf(one) / PixelSizeOf(other);
        return !IsNearOne(scale) && IsNearOne(scale * one.Width / other.Width) && IsNearOne(scale * one.Height / other.Height);

        static bool IsNearOne(double ratio) => Math.Abs(ratio - 1) <= MaxSideDifference;
    }

    /// <summary>Gets whether one scan has stored two pieces of tissue apart: they start more than half a side from each other.</summary>
    private static bool AreSeparateAreas(SlideRecord one, SlideRecord other)
    {
        var first = one.Description!;
        var second = other.Description!;
        var distance = double.Hypot(first.OriginX - second.OriginX, first.OriginY - second.OriginY);
        var shortestSide = new[] { one, other }.Min(slide => Math.Min(slide.Width, slide.Height) * PixelSizeOf(slide));
        return ShareCoordinates(one, other) && distance > shortestSide / 2;
    }

    private static bool ShareCoordinates(SlideRecord one, SlideRecord other)
    {
        var frame = one.Description!.FrameOfReference;
        return one.Description.Series == other.Description!.Series || (frame.Length > 0 && frame == other.Description.FrameOfReference);
    }

    private static double PixelSizeOf(SlideRecord slide) => slide.Measures.MicronsPerPixel.GetValueOrDefault();
}
