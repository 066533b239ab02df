namespace Lamella.Pathology;

/// <summary>
/// Opens an OME-TIFF file by its metadata. Its scenes are the images with the finest resolution. Any other image may show the label, so its
/// pixels are never returned.
/// </summary>
internal static class OmeTiff
{
    public const string Format = "ome-tiff";

    /// <summary>Factor by which the resolutions of scenes may differ, because converters round.</summary>
    private const double MaxResolutionRatio = 1.01;

    /// <summary>Returns true if a file is a TIFF with OME's metadata.</summary>
    public static bool IsOme(string path)
    {
        using var file = SpecialFile.Is(path) ? null : TiffFile.Open(path);
        return OmeImage.IsOme(file?.FindFirstImage()?.Description ?? "");
    }

    /// <summary>Opens a slide; null for other files, and for a single image that only other readers can decode.</summary>
    /// <exception cref="SlideException">The file is damaged, shows no tissue, or stores pixels in a way that is not supported.</exception>
    public static ISlide? Open(string path) => TiffFile.OpenSlide(path, Open);

    private static ISlide? Open(TiffFile file)
    {
        if (file.FindFirstImage()?.Description is not { } description || !OmeImage.IsOme(description))
            return null;
        var all = OmePages.List(file, OmeImage.ReadAll(description));
        if (all.Count == 0)
        {
            return file.ImagesAt(file.Pages()).Skip(1).All(page => page.IsReduced) ? null : throw SlideException.Unsupported(
                "Its OME metadata are invalid or in another file, so tissue and label cannot be told apart.",
                "Export the slide as one OME-TIFF file.");
        }

        var photos = all.ConvertAll(pages => PictureNames.FindLabelWord(pages.Image.Name));
        var tissue = all.Where((_, i) => photos[i] is null).ToList();
        if (tissue.Count == 0)
            throw new SlideException(ErrorCodes.SlideFormatUnsupported, FindingCodes.LabelPicture,
                "Its OME metadata name only photos of the label or the whole slide.", "Export the scanned images, too.");
        if (tissue is [{ IsFirstPage: true } only] && !(only.First.IsDecodable && TiledSlide.CanRead(only.OpenLevels(isAlone: false)[0])))
            return null;
        var (scenes, leftOut) = OpenScenes(tissue, isAlone: all.Count == 1);
        return new SceneSlide(scenes, leftOut,
            IdentifyingInfo.Of(["tiff.ImageDescription"], photos.OfType<string>().Concat(leftOut > 0 ? ["other image"] : []).Distinct()));
    }

    /// <summary>Opens the scenes in the order of the file, and counts the images that are neither a scene nor a copy of one.</summary>
    private static (List<ISlide> Scenes, int LeftOut) OpenScenes(List<OmePages> images, bool isAlone)
    {
        // Some converters state the resolution of the scenes for photos, too, but store those without tiles.
        var finest = images.Min(i => i.Image.Resolution?.Mean);
        var main = images.Where(i => finest is null || HasResolution(i)).MaxBy(i => (i.First.IsTiled, i.First.Width * i.First.Height))!;
        var (cache, scenes, leftOut) = (new TileCache(), new List<ISlide>(), 0);
        OmePages? last = null;
        foreach (var image in images)
        {
            if (image != main && last is not null && IsCopy(image, last))
            {
                last = image;
            }
            else if (image == main || (HasResolution(image) && image.First.IsTiled == main.First.IsTiled))
            {
                var resolution = main.Image.Resolution ?? Resolution.FromTags(main.First.Property);
                scenes.Add(new TiledSlide(Format, image.OpenLevels(isAlone), resolution, []) { Cache = cache });
                last = image;
            }
            else
            {
                leftOut++;
            }
        }

        return (scenes, leftOut);

        bool HasResolution(OmePages image) => image.Image.Resolution?.Mean <= finest * MaxResolutionRatio;
    }

    /// <summary>Returns true if an image is a level of the one before: some converters list each level as an image.</summary>
    private static bool IsCopy(OmePages image, OmePages finer) => image.First.IsSmallerCopyOf(finer.First) && image.First.IsDecodable
        && PyramidCheck.ShowsSame(new TiledSlide(Format, [finer.OpenLevels(isAlone: false)[0], image.OpenLevels(isAlone: false)[0]], null,
            []));
}
