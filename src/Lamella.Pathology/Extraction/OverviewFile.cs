using NetVips;

namespace Lamella.Pathology;

/// <summary>Writes a slide's thumbnail and mask to the store, without names, labels or dates.</summary>
internal static class OverviewFile
{
    private const int MaxSide = 1200;
    private static readonly byte[] Ink = [70, 110, 255];

    static OverviewFile() => VipsLibrary.Prepare();

    /// <summary>Writes both images; does nothing if the slide has no thumbnail.</summary>
    public static void Write(SlideStore store, string slide, ExaminedSlide examined)
    {
        if (examined.Overview is not { Image: var picture } || examined.Tissue is not { } tissue)
            return;
        // A refused image could show anything, even a label, unless its file has the resolution of a scanner.
        var isPrivate = examined is { Verdict: SlideVerdict.Refused, Measures: var measures }
            && (examined.Slide?.Info.Format is SlideInfo.Picture or OmeTiff.Format or PlainTiff.Format
                || measures.MicronsPerPixel?.Equals(measures.ClaimedMicronsPerPixel) != true);
        store.DeletePictures(slide);
        using (var raw = Image.NewFromMemory(picture.Pixels, picture.Width, picture.Height, 3, Enums.BandFormat.Uchar))
        using (var image = raw.Copy(interpretation: Enums.Interpretation.Srgb))
        using (var small = Reduced(image, Enums.Kernel.Linear))
            Save(store.OverviewOf(slide, isPrivate), small.JpegsaveBuffer(q: 82, keep: Enums.ForeignKeep.None));
        var (mask, bands) = PaintMask(tissue);
        using (var raw = Image.NewFromMemory(mask, picture.Width, picture.Height, bands, Enums.BandFormat.Uchar))
        using (var image = raw.Copy(interpretation: bands == 1 ? Enums.Interpretation.Bw : Enums.Interpretation.Srgb))
        using (var small = Reduced(image, Enums.Kernel.Nearest))
            Save(store.MaskOf(slide, isPrivate),
                small.PngsaveBuffer(compression: 6, filter: Enums.ForeignPngFilter.None, keep: Enums.ForeignKeep.None));
    }

    /// <summary>Paints tissue white and ink blue. A mask without ink needs one band only, which is much faster to compress.</summary>
    private static (byte[] Pixels, int Bands) PaintMask(TissueMap map)
    {
        ReadOnlySpan<bool> tissue = map.Mask.Tissue, pen = map.Pen;
        if (!pen.Contains(true))
        {
            var grey = new byte[tissue.Length];
            PixelMasks.Fill(grey, byte.MaxValue, tissue);
            return (grey, 1);
        }

        var bands = Ink.Length;
        var pixels = new byte[tissue.Length * bands];
        for (var i = 0; i < tissue.Length; i++)
        {
            for (var band = 0; band < bands; band++)
                pixels[(i * bands) + band] = tissue[i] ? byte.MaxValue : pen[i] ? Ink[band] : default;
        }

        return (pixels, bands);
    }

    private static Image Reduced(Image image, Enums.Kernel kernel) =>
        Math.Max(image.Width, image.Height) is > MaxSide and var side ? image.Resize(MaxSide / (double)side, kernel) : image.Copy();

    private static void Save(string path, byte[] bytes) => DurableFile.Replace(path, stream => stream.Write(bytes));
}
