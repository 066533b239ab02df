namespace Lamella.Pathology;

/// <summary>Findings that say how a file was read where there was a choice. Those that need no action leave the verdict as it is.</summary>
internal static class ReadingFindings
{
    /// <summary>Share by which two resolutions may differ and still count as one, because people round.</summary>
    private const double MaxRounding = 0.02;

    /// <summary>Gets the findings on a slide's resolution.</summary>
    /// <param name="stated">What the file states; null for nothing.</param>
    /// <param name="used">What applies; null if it is unknown.</param>
    public static IEnumerable<Finding> OfResolution(Resolution? stated, Resolution? used, ExtractionJob job)
    {
        if (stated is null)
            yield break;
        var isUnequal = stated.Aspect > job.Quality.MaxPixelAspect;
        var states = $"The file states {(isUnequal ? $"{stated.X:0.####} x {stated.Y:0.####}" : $"{stated.Mean:0.####}")} um/px";
        if (isUnequal)
        {
            yield return used == stated
                ? new Finding(FindingCodes.UnequalPixels, SlideVerdict.Ok, $"{states}. Tiles are resampled to square pixels.")
                : new Finding(FindingCodes.UnequalPixels, SlideVerdict.Warning, $"{states}, but the given resolution has square pixels. "
                    + "Check that the tissue is not stretched in the report.");
        }

        if (used is { Source: ResolutionSource.Option })
        {
            // Programs write the resolution of a screen or printer into the tags of any picture.
            yield return new Finding(FindingCodes.OtherResolution,
                stated.Source == ResolutionSource.TiffTags ? SlideVerdict.Ok : SlideVerdict.Warning,
                $"The file's own resolution reads as {stated.Mean:0.####} um/px, which no scanner has, so the given "
                    + $"{used.Mean:0.####} applies. To confirm it, set it in a table of overrides.");
        }
        else if (used == stated && job.MicronsPerPixel is { } option && Math.Abs((option / stated.Mean) - 1) > MaxRounding)
        {
            yield return new Finding(FindingCodes.OtherResolution, SlideVerdict.Ok, $"{states}, which applies instead of the given "
                + $"{option:0.####}. If the file is wrong, set the correct value in a table of overrides.");
        }
    }

    /// <summary>Gets the finding on a file whose TIFF tags state another resolution that a scanner may have.</summary>
    public static IEnumerable<Finding> OfTags(SlideInfo info, Resolution? used, QualityOptions quality)
    {
        if (used is { Source: ResolutionSource.Vendor } && info.TagResolution is { } tags && quality.IsPlausible(tags.X, tags.Y)
            && Math.Abs((tags.Mean / used.Mean) - 1) > MaxRounding)
            yield return new Finding(FindingCodes.OtherResolution, SlideVerdict.Warning, $"The file states {used.Mean:0.####} um/px in its "
                + $"OME metadata, which applies, but {tags.Mean:0.####} in its TIFF tags. Set the correct value in a table of overrides.");
    }

    /// <summary>Gets the findings on a file with several images.</summary>
    /// <param name="hasRegions">True if regions were drawn on the slide.</param>
    public static IEnumerable<Finding> OfImages(SlideInfo info, bool hasRegions)
    {
        if (info.SceneCount > 1 && hasRegions)
            yield return new Finding(FindingCodes.Scenes, SlideVerdict.Warning, $"The file has {info.SceneCount} scenes, and its regions "
                + "count from the corner of the first. If they were drawn on another, export each scene as a file of its own.");
        if (info.LeftOutImageCount > 0)
            yield return new Finding(FindingCodes.ImagesLeftOut, SlideVerdict.Warning, "Lamella left out "
                + $"{Readable.Counted(info.LeftOutImageCount, "image")} of the file, because further images may show the label. If all of "
                + "them show tissue, list the slide in a table of overrides with 'all' in 'scenes'. Export an image as a file of its own "
                + "if it has another resolution or is named like a photo.");
    }

    /// <summary>Adds to a finding of pen that <see cref="TissueMethod.Structure"/> may have taken a white ground for glass.</summary>
    public static Finding AddWhiteGround(Finding finding, string encoder)
    {
        const string Advice = "If the slide has no pen, and was cut out onto white, use a contract with the tissue rule 'gaps'";
        return finding.Code == FindingCodes.Pen ? finding.Then(SlideSteps.ChangeContract(Advice, encoder, "--tissue gaps")) : finding;
    }

    /// <summary>Gets the finding on a picture whose colours were converted for printing.</summary>
    public static IEnumerable<Finding> OfColours(SlideInfo info)
    {
        if (info.IsCmyk)
            yield return new Finding(FindingCodes.PrintColours, SlideVerdict.Warning, "The picture has colours for printing (CMYK), so its "
                + "stains may differ from the scan. Export it again in RGB.");
    }
}
