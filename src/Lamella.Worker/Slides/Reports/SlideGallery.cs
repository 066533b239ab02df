using System.Xml.Linq;
using NetVips;
using static Lamella.Evidence.Html;

namespace Lamella.Worker;

/// <summary>Shows images of slides with their encoded tiles and tissue masks.</summary>
internal static class SlideGallery
{
    private const int MaxSide = 420;

    /// <summary>A mask of this size adds little to the page, so it is shown as it is.</summary>
    private const int SmallMaskBytes = 12_000;

    private const string Jpeg = "image/jpeg";

    public static XElement Build(SlideStore store, IReadOnlyList<SlideRecord> slides, SlideReportOptions options)
    {
        if (options.MaxPictures == 0)
            return Section("pictures", "Images", El("p", "This page has no images. In the console, a pathologist can see them."));
        var shown = slides.OrderByDescending(slide => slide.Verdict).ThenBy(slide => slide.Slide, StringComparer.Ordinal)
            .Take(options.MaxPictures).ToArray();
        var rest = slides.Count - shown.Length;
        return Section(
            "pictures",
            "Images",
            El("p", "Left: the slide with the tiles that were encoded; orange tiles are annotated as positive. "
                + "Right: the tissue mask, with tissue in white and excluded ink in blue. Refused slides come first."),
            El("p", "Bad tiles: ", El("span", Class("bad blur"), "out of focus"), " ", El("span", Class("bad ink"), "under ink"), " ",
                El("span", Class("bad fold"), "folded"), ". Dense, dark tissue can look folded."),
            rest > 0 ? El("p", Class("small"), $"{rest} more slides are only in the table below.") : null,
            El("div", Class("gallery"), shown.Select(slide => Card(store, slide, options))));
    }

    private static XElement Card(SlideStore store, SlideRecord slide, SlideReportOptions options) => El(
        "article",
        Class("slide"),
        El("div", Class("pictures"), Pictures(store, slide, options)),
        El("h3", slide.Slide),
        options.IncludesNames ? El("p", slide.File) : null,
        El("p", El("span", Class("badge " + SlideReport.Style(slide.Verdict)), SlideReport.Words(slide.Verdict)), " ", Facts(slide)),
        slide.Findings.Count > 0 ? El("ul", slide.Findings.Select(finding => El("li", finding.Words))) : null);

    private static string Facts(SlideRecord slide) => slide.Width == 0 ? "" : $"{slide.Format}, {slide.Width:N0} x "
        + $"{slide.Height:N0} px{(slide.Measures.MicronsPerPixel is { } mpp ? $" at {mpp:0.###} um/px" : "")}; "
        + $"{slide.Measures.TissueSquareMillimetres ?? 0:0.##} mm\u00b2 tissue; {SlideReport.Tiles(slide)} tiles"
        + $"{(slide.Measures.BadTiles is { Count: > 0 } bad ? $"; bad tiles: {bad} ({bad.LeftOut:N0} left out)" : "")}";

    private static object Pictures(SlideStore store, SlideRecord slide, SlideReportOptions options)
    {
        var isPrivate = File.Exists(store.OverviewOf(slide.Slide, isPrivate: true));
        if (slide.Findings.Any(finding => finding.Code == FindingCodes.Duplicate)
            || !(isPrivate || File.Exists(store.OverviewOf(slide.Slide))))
            return El("div", Class("none"), "no image");
        if (isPrivate && !options.IncludesNames)
            return El("div", Class("none"), "It may show a label, so its image is only in the report with names.");
        var tiles = Tiles(store, slide);
        return new[]
        {
            Picture(ReduceOverview(File.ReadAllBytes(store.OverviewOf(slide.Slide, isPrivate))), Jpeg, slide, "Tissue and tiles", tiles),
            Picture(ReduceMask(File.ReadAllBytes(store.MaskOf(slide.Slide, isPrivate))), "image/png", slide, "Mask", []),
        };
    }

    /// <summary>Creates an image with shapes over it, in level-0 pixels.</summary>
    private static XElement Picture(byte[] image, string type, SlideRecord slide, string title, IEnumerable<XElement> over)
    {
        var data = $"data:{type};base64,{Convert.ToBase64String(image)}";
        return El(
            "svg",
            At("viewBox", $"0 0 {slide.Width} {slide.Height}"),
            At("role", "img"),
            At("aria-label", $"{title} of {slide.Slide}"),
            El("title", $"{title} of {slide.Slide}"),
            El("image", At("href", data), At("width", slide.Width), At("height", slide.Height), At("preserveAspectRatio", "none")),
            over);
    }

    private static byte[] ReduceOverview(byte[] jpeg)
    {
        // Decoding at half the size saves most of the work of reducing it.
        using var whole = Image.NewFromBuffer(jpeg);
        using var image = Math.Max(whole.Width, whole.Height) >= 2 * MaxSide ? Image.JpegloadBuffer(jpeg, shrink: 2) : whole.Copy();
        using var small = Reduce(image, Enums.Kernel.Lanczos3);
        return small.JpegsaveBuffer(q: 80, keep: Enums.ForeignKeep.None);
    }

    private static byte[] ReduceMask(byte[] png)
    {
        if (png.Length <= SmallMaskBytes)
            return png;
        using var image = Image.NewFromBuffer(png);
        using var small = Reduce(image, Enums.Kernel.Nearest);
        return small.PngsaveBuffer(filter: Enums.ForeignPngFilter.None, keep: Enums.ForeignKeep.None);
    }

    private static Image Reduce(Image image, Enums.Kernel kernel) =>
        image.Resize(Math.Min(1, MaxSide / (double)Math.Max(image.Width, image.Height)), kernel);

    private static XElement[] Tiles(SlideStore store, SlideRecord slide)
    {
        if (slide.BagSha256.Length == 0 || slide.Measures.MicronsPerPixel is not { } mpp)
            return [];
        try
        {
            var bag = BagFile.Read(store.BagOf(slide.Slide));
            var side = bag.Contract.TileSize * bag.Contract.MicronsPerPixel / mpp;
            var leaveOut = store.ReadContract().LeaveOut ?? [];
            var tiles = Enumerable.Range(0, bag.Count)
                .Select(i => (Kind: bag.TileLabels?[i] > 0 ? "grid-tile truth" : "grid-tile",
                    X: bag.Coordinates![2 * i], Y: bag.Coordinates[(2 * i) + 1]));
            var bad = from tile in BagFile.ReadScores(store.BagOf(slide.Slide))
                      let defect = tile.Score.FindDefect(leaveOut)
                      where defect is not null
                      select (Kind: $"bad {defect.ToString()!.ToLowerInvariant()}", tile.X, tile.Y);
            // One path for all tiles of a kind keeps the page small.
            return tiles.Concat(bad)
                .GroupBy(tile => tile.Kind)
                .Select(group => El("path", Class(group.Key),
                    At("d", string.Concat(group.Select(tile => $"M{tile.X} {tile.Y}h{side:0}v{side:0}h-{side:0}z")))))
                .ToArray();
        }
        catch (LamellaException)
        {
            // A damaged bag shows no tiles; the next extraction replaces it.
            return [];
        }
    }
}
