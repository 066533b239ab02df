namespace Lamella.Bench;

/// <summary>Compares the masks of real overviews with reference masks. They state no resolution, and are taken to have 8 um/px.</summary>
/// <param name="folder">The folder with <c>slides</c> and <c>masks</c>.</param>
internal sealed class OverviewMasks(string folder)
{
    // The grey levels of the reference masks.
    private const byte Artefact = 255, ClearTissue = 160;

    /// <summary>The usual limit of a plain threshold on saturation, of 255.</summary>
    private const int MinSaturation = 8;

    public static RgbImage Load(string path)
    {
        using var slide = SlideOpener.Open(path);
        return Overview.Read(slide, new Resolution(Overview.Standard, Overview.Standard, ResolutionSource.Option)).Image;
    }

    public static bool[] Find(RgbImage picture, TissueMethod method) =>
        [.. Pathology.TissueFinder.Find(picture, Overview.Standard, new TissueOptions { Method = method }).Mask.Tissue];

    public static bool[] FindSaturated(RgbImage picture) =>
        [.. picture.Pixels.Chunk(3).Select(rgb => byte.MaxValue * (rgb.Max() - rgb.Min()) > MinSaturation * rgb.Max())];

    /// <summary>Gets, for each slide that has them, the shares of pen and edges that are taken, and of clear tissue that is lost.</summary>
    public (List<double> Pen, List<double> Edges, List<double> Lost) Measure(Func<RgbImage, bool[]> findTissue)
    {
        List<double> pen = [], edges = [], lost = [];
        foreach (var file in Directory.GetFiles(Path.Combine(folder, "masks")).Order(StringComparer.Ordinal))
        {
            // This mask outlines tissue with a margin, and no artefact.
            var name = Path.GetFileNameWithoutExtension(file);
            if (name == "big29")
                continue;

            var reference = Load(file);
            var mask = findTissue(Load(Directory.GetFiles(Path.Combine(folder, "slides"), $"{name}.*").Single()));
            var artefacts = name.EndsWith("edge", StringComparison.Ordinal) ? edges : pen;
            artefacts.Add(GetShareTaken(mask, reference, Artefact)!.Value);
            if (GetShareTaken(mask, reference, ClearTissue) is { } kept)
                lost.Add(1 - kept);
        }

        return (pen, edges, lost);
    }

    /// <summary>Counts the slides that a new contract refuses for their pen.</summary>
    public int CountRefusedForPen()
    {
        var contract = ExtractionContract.Usual with { MicronsPerPixel = Overview.Standard, TileSize = TileReduction.MinSide };
        using var encoder = new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel);
        var scan = SlideScanner.Run(new ExtractionJob
        {
            SlideFolder = Path.Combine(folder, "slides"),
            Contract = contract,
            Encoder = encoder,
            MicronsPerPixel = Overview.Standard,
        });
        var findings = scan.Slides.SelectMany(slide => slide.Findings);
        return findings.Count(finding => finding is { Code: FindingCodes.Pen, Verdict: SlideVerdict.Refused });
    }

    private static double? GetShareTaken(bool[] mask, RgbImage reference, byte level) =>
        mask.Where((_, pixel) => reference.Pixels[3 * pixel] == level).Average(isTaken => (double?)(isTaken ? 1 : 0));
}
