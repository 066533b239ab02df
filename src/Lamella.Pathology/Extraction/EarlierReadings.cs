using NetVips;

namespace Lamella.Pathology;

/// <summary>
/// Finds the slides of a store that an earlier release has misread: another image, scale or colours. Each slide that may be affected is
/// compared once with its stored thumbnail; all other bags stay as they are.
/// </summary>
internal sealed class EarlierReadings(ExtractionJob job, SlideStore store, SlideExaminer examiner)
{
    /// <summary>The version of the readers. A correction that changes pixels raises it, and names the formats it affects below.</summary>
    public const int ReaderVersion = 2;

    /// <summary>Thumbnails are compared at this size. Compression and the choice of a level change their mean by less, of 255.</summary>
    private const int Side = 32, MaxDifference = 3;

    /// <summary>Deletes the bag and pictures of a misread slide.</summary>
    /// <param name="before">The slide's row; its file is unchanged.</param>
    /// <param name="file">Path relative to the folder of slides.</param>
    /// <returns>The row; without its inputs if the slide must be examined again.</returns>
    public SlideRecord Check(SlideRecord before, string file, CancellationToken cancellationToken)
    {
        if (before.Measures.ReaderVersion >= ReaderVersion
            || before.Findings.Any(finding => finding.Code is FindingCodes.Duplicate or FindingCodes.Excluded))
            return before;
        try
        {
            // A refusal may be wrong, too, and its thumbnail may show the label.
            if (before.BagSha256.Length > 0 && !(MayBeAffected(before) && Differs(before, file, cancellationToken)))
            {
                // The examination adds the shape of the pixels, and keeps the bag.
                return before.Findings.Any(finding => finding.Code == FindingCodes.UnequalPixels) ? before with { Inputs = "" }
                    : before with { Measures = before.Measures with { ReaderVersion = ReaderVersion } };
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException
            or SlideException { Code: ErrorCodes.SlideUnreachable or ErrorCodes.SlideLibraryMissing })
        {
            // The next run compares it.
            return before;
        }
        catch (SlideException)
        {
            // The examination says why the slide is refused now.
        }

        store.DeleteFiles(before.Slide, picturesToo: true);
        return before with { Inputs = "" };
    }

    private bool MayBeAffected(SlideRecord before) => before.Format is DicomSlide.Format or OmeTiff.Format || OmeTiff.IsOme(before.File)
        || PlainTiff.IsMisreadByOthers(before.File) || (before.Format is SlideInfo.Picture && PictureSlide.IsCmyk(before.File))
        || (before.Measures.ClaimedMicronsPerPixel is { } stated && !stated.Equals(before.Measures.MicronsPerPixel)
            && job.Quality.IsPlausible(stated, stated));

    private bool Differs(SlideRecord before, string file, CancellationToken cancellationToken)
    {
        using var slide = examiner.Open(file, cancellationToken);
        var resolution = examiner.ResolutionOf(slide.Info, job.Overrides.Find(file));
        if ((slide.Info.Width, slide.Info.Height) != (before.Width, before.Height)
            || !(Math.Abs((resolution?.Mean / before.Measures.MicronsPerPixel ?? 0) - 1) < 1e-6))
            return true;
        var now = Overview.Read(slide, resolution, cancellationToken).Image;
        using var current = Image.NewFromMemory(now.Pixels, now.Width, now.Height, 3, Enums.BandFormat.Uchar);
        try
        {
            using var stored = Image.JpegloadBuffer(File.ReadAllBytes(store.OverviewOf(before.Slide)));
            return Reduce(stored).Zip(Reduce(current), (a, b) => Math.Abs(a - b)).Average() > MaxDifference;
        }
        catch (Exception fault) when (fault is VipsException or FileNotFoundException or DirectoryNotFoundException)
        {
            // Without its thumbnail, nothing shows that the bag is right.
            return true;
        }
    }

    private static byte[] Reduce(Image image)
    {
        using var small = image.Resize(Side / (double)image.Width, Enums.Kernel.Linear, vscale: Side / (double)image.Height);
        return small.WriteToMemory<byte>();
    }
}
