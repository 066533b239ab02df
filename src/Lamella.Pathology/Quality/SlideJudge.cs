namespace Lamella.Pathology;

/// <summary>Converts measurements into findings. The same measurements always give the same verdict.</summary>
internal static class SlideJudge
{
    // The worst of five sound slides has 8 %, all of them dark tissue that looks folded.
    private const double MaxBadTiles = 0.1;

    // Tiles that are cut at a wrong scale look blurred, or are too large for the tissue.
    private const string CheckResolution = "Check the slide's resolution first, and correct a wrong one in a table of overrides.";

    /// <summary>Gets all findings, in the order resolution, tissue, sharpness, ink and gaps, stain.</summary>
    /// <param name="encoder">The name of the encoder in the commands that remedies give.</param>
    /// <param name="format">The slide's format.</param>
    internal static IReadOnlyList<Finding> Judge(SlideMeasures measures, QualityOptions options, string encoder, string format) =>
        [.. Resolution(measures, options, encoder, format), .. Tissue(measures, options, encoder), .. Sharpness(measures, options),
            .. Overlay(measures, options), .. Staining(measures)];

    /// <summary>Gets the worst verdict of the findings; Ok without findings.</summary>
    public static SlideVerdict Overall(IEnumerable<Finding> findings) =>
        findings.Select(finding => finding.Verdict).DefaultIfEmpty(SlideVerdict.Ok).Max();

    /// <summary>Gets the finding for a slide's bad tiles, if there are many.</summary>
    /// <param name="tiles">Number of tiles, bad ones included.</param>
    public static IEnumerable<Finding> Tiles(BadTiles bad, int tiles)
    {
        var otherCause = bad.Blur > bad.Ink + bad.Fold ? " A wrong resolution also makes tiles look blurred, so check it first." : "";
        if (bad.LeftOut == tiles)
            yield return Refused(FindingCodes.BadTiles, $"No tile is usable: {bad}. Clean the cover glass, and scan the slide again."
                + otherCause);
        else if (bad.Count > tiles * MaxBadTiles)
            yield return Warning(FindingCodes.BadTiles, $"{Percent(bad.Count / (double)tiles)} of the tiles are bad: {bad}. "
                + $"{(bad.LeftOut > 0 ? $"{bad.LeftOut:N0} are left out of the bag" : "They are in the bag")}. The report shows where they "
                + $"are. If they matter, clean the cover glass and scan the slide again.{otherCause}");
    }

    private static IEnumerable<Finding> Resolution(SlideMeasures slide, QualityOptions options, string encoder, string format)
    {
        var hint = slide.Magnification is { } magnification ? $"{ResolutionDoubt.DescribeUsual(magnification)} " : "";
        if ((slide.MicronsPerPixel ?? slide.ClaimedMicronsPerPixel) is not { } resolution)
        {
            yield return Refused(FindingCodes.NoResolution, $"The size of a pixel is unknown. {hint}Ask the scanner's operator for the "
                + "micrometres per pixel, and set it").Then(SlideSteps.SetResolution);
        }
        else if (slide.MicronsPerPixel is null || !options.IsPlausible(resolution, resolution))
        {
            yield return Refused(FindingCodes.AbsurdResolution, $"The file states {resolution:0.####} um/px, which is wrong: slides have "
                + $"pixels of {options.MinMicronsPerPixel:0.##} to {options.MaxMicronsPerPixel:0.##} um. {hint}Set the correct value")
                .Then(SlideSteps.SetResolution);
        }
        else if (slide.WantedMicronsPerPixel is { } wanted && resolution > wanted * options.CoarseFactor)
        {
            var refused = resolution > wanted * options.RefusedCoarseFactor;
            var missingFile = format == DicomSlide.Format ? "The largest file of its DICOM series may be missing; if so, add it. " : "";
            yield return new Finding(
                FindingCodes.CoarseResolution,
                refused ? SlideVerdict.Refused : SlideVerdict.Warning,
                $"The slide has {resolution:0.###} um/px, but the contract requires {wanted:0.###}, so tiles are enlarged "
                    + $"{resolution / wanted:0.0} times. {missingFile}If the resolution is wrong, correct it in a table of overrides. "
                    + "Otherwise, scan the slide again at a higher resolution.")
                .Then(SlideSteps.ChangeContract("If most slides are like this, use a contract with theirs", encoder,
                    $"--mpp {resolution:0.##}"));
        }

        if (slide.UsableLevels is { } usable && usable < slide.Levels)
            yield return Warning(FindingCodes.BrokenPyramid, $"Only {usable} of {slide.Levels} zoom levels show the same image. Lamella "
                + "ignores the others. If other programs need them, export the slide again.");
        if (slide.Levels <= 1 && slide.LongerSide > options.SingleLevelSide)
            yield return Warning(FindingCodes.NoPyramid, $"The file has only one zoom level ({slide.LongerSide} px on its longer side), "
                + "so reading it is slow. If you have many such slides, convert them to pyramidal TIFF.");
        else if (slide.LargestLevelStep > options.MaxLevelStep)
            yield return Warning(FindingCodes.NoPyramid, $"Two zoom levels differ by a factor of {slide.LargestLevelStep:0.#} (maximum "
                + $"{options.MaxLevelStep:0.#}), so reading the file is slow. If you have many such slides, "
                + "convert them to pyramidal TIFF.");
    }

    private static IEnumerable<Finding> Tissue(SlideMeasures slide, QualityOptions options, string encoder)
    {
        if (slide.TissueSquareMillimetres is not { } area)
            yield break;
        const string LessTissue = "--minimum-tissue 0.3";
        if (!(area > 0))
        {
            yield return slide.WhiteShare >= options.BlankWhiteShare
                ? Refused(FindingCodes.White, $"The slide is blank: {Percent(slide.WhiteShare)} of it is pure white, and it has no "
                    + "tissue. Check the slide, and scan it again.")
                : Refused(FindingCodes.NoTissue, "No tissue found. Check the slide. If it is pale,")
                    .Then(SlideSteps.OutlineTissue(encoder));
            yield break;
        }

        if (area < options.MinTissueSquareMillimetres)
            yield return Warning(FindingCodes.LittleTissue, $"The slide has only {Math.Floor(area * 1000) / 1000:0.###} mm² of tissue "
                + $"(less than {options.MinTissueSquareMillimetres:0.###}). Check the tissue mask. If it misses tissue,")
                .Then(SlideSteps.OutlineTissue(encoder));
        if (slide.TilesFound is not { } tiles)
            yield break;
        if (tiles == 0)
            yield return Refused(FindingCodes.NoTile, $"The slide has {area:0.##} mm² of tissue, but no tile has enough of it. "
                + CheckResolution)
                .Then(SlideSteps.ChangeContract("Otherwise, exclude the slide, or use a contract that requires less", encoder, LessTissue));
        else if (tiles < options.MinTiles)
            yield return Warning(FindingCodes.FewTiles, $"The slide has only {Readable.Counted(tiles, "tile")} (fewer than "
                + $"{options.MinTiles}). Add other slides of the patient, or")
                .Then(SlideSteps.ChangeContract("use a contract that requires less tissue in a tile", encoder, LessTissue));
    }

    private static IEnumerable<Finding> Sharpness(SlideMeasures slide, QualityOptions options)
    {
        if (slide.FocusMedian is not { } focus || focus >= options.MinFocus)
            yield break;
        var refused = focus < options.MinUsableFocus;
        yield return new Finding(
            FindingCodes.OutOfFocus,
            refused ? SlideVerdict.Refused : SlideVerdict.Warning,
            $"The slide is out of focus: sharpness {focus:0.#}; "
                + $"{(refused ? $"below {options.MinUsableFocus:0.#}, nuclei are invisible"
                    : $"sharp slides have more than {options.MinFocus:0.#}")}"
                + $". {CheckResolution} Otherwise, scan the slide again.");
    }

    private static IEnumerable<Finding> Overlay(SlideMeasures slide, QualityOptions options)
    {
        if (slide.PenShare > options.PenWarning)
            yield return new Finding(FindingCodes.Pen, slide.PenShare > options.PenRefused ? SlideVerdict.Refused : SlideVerdict.Warning,
                $"Pen ink covers {Percent(slide.PenShare)} of the tissue and ink area. Lamella does not use tissue under ink. If too much "
                    + "is lost, clean the cover glass and scan the slide again.");
        if (slide.BlackShare > options.BlackWarning)
            yield return new Finding(FindingCodes.Black,
                slide.BlackShare > options.BlackRefused ? SlideVerdict.Refused : SlideVerdict.Warning, $"{Percent(slide.BlackShare)} of "
                    + "the slide is black, because it was not scanned or is damaged. If tissue is missing, scan the slide again.");
    }

    private static IEnumerable<Finding> Staining(SlideMeasures slide)
    {
        if (slide.GreyScale || slide.Stain is StainVerdict.GreyScale)
            yield return Refused(FindingCodes.GreyScale, "The slide is black and white, but encoders for H&E need colour. Scan it "
                + "in colour, or exclude it.");
        else if (slide.Stain is StainVerdict.Other)
            yield return Warning(FindingCodes.OtherStain, "The stain does not look like H&E or HES. Check the slide, and write its stain "
                + "into a column 'stain' of the table, by which studies select slides. Or exclude it in a table of overrides.");
    }

    private static Finding Refused(string code, string words) => new(code, SlideVerdict.Refused, words);

    private static Finding Warning(string code, string words) => new(code, SlideVerdict.Warning, words);

    private static string Percent(double share) => $"{100 * share:0} %";
}
