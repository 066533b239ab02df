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

    /// <summary>Photos of a whole slide have larger pixels than this, in micrometres.</summary>
    private const double MinPhotoMicrons = 2;

    /// <summary>Returns true if a file is a TIFF with OME's metadata.</summary>
    public static bool IsOme(string path)
    {
        using var file = SpecialFile.Is(path) ? null : TiffFile.Open(path);
        return OmeImage.IsOme(file?.FindFirstImage()?.Description ?? "");
    }

    /// <summary>Opens a slide; null for other files, and for a single image that only other readers can decode.</summary>
    /// <param name="hasAllScenes">True to read images with the finest resolution although they look like photos.</param>
    /// <exception cref="SlideException">The file is damaged, shows no tissue, or stores pixels in a way that is not supported.</exception>
    public static ISlide? Open(string path, bool hasAllScenes) => TiffFile.OpenSlide(path, file => Open(file, hasAllScenes));

    private static SceneSlide? Open(TiffFile file, bool hasAllScenes)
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

        var photos = all.FindAll(IsPhoto);
        var tissue = all.Except(photos).ToList();
        if (tissue.Count == 0)
            throw SlideException.OnlyPhotos();
        if (tissue is [{ IsFirstPage: true } only] && !(only.First.IsDecodable && TiledSlide.CanRead(only.OpenLevels(isAlone: false)[0])))
            return null;
        var magnification = StatedMagnification.FromDescription(description);
        var (scenes, leftOut) = OpenScenes(tissue, isAlone: all.Count == 1, hasAllScenes, magnification);
        var doubtful = photos.Count(photo => !PictureNames.NamesPhoto(photo.Image.Name)
            || (!photo.First.HasPhotoSize && photo.Image.Resolution?.Mean < MinPhotoMicrons));
        return new SceneSlide(scenes, leftOut + doubtful,
        [
            .. IdentifyingInfo.OfImages(photos.Select(photo => PictureNames.FindLabelWord(photo.Image.Name)!), leftOut),
            .. IdentifyingInfo.Of(["tiff.ImageDescription"], []),
        ]);
    }

    /// <summary>Returns true if an image is named as a photo. "Macro" or "overview" within a name counts only with coarse pixels.</summary>
    private static bool IsPhoto(OmePages pages) => pages.Image.Name is var name && PictureNames.FindLabelWord(name) is not null
        && (PictureNames.NamesPhoto(name) || PictureNames.MentionsLabel(name) || !(pages.Image.Resolution?.Mean < MinPhotoMicrons));

    /// <summary>Opens the scenes in the order of the file, and counts the images that are neither a scene nor a copy of one.</summary>
    private static (List<ISlide> Scenes, int LeftOut) OpenScenes(List<OmePages> images, bool isAlone, bool hasAllScenes,
        double? magnification)
    {
        // Some converters state the resolution of the scenes for photos, too, but store those without tiles or without a pyramid.
        var finest = images.Min(i => i.Image.Resolution?.Mean);
        var candidates = images.Where(i => finest is null || HasResolution(i)).OrderByDescending(i => (i.First.IsTiled, i.First.Pixels));
        var main = candidates.FirstOrDefault(i => images.Count == 1 || ShowsTissue(i) || IsOnlyImage(i))
            ?? throw SlideException.NoClearTissue();
        var (cache, scenes, leftOut) = (new TileCache(), new List<ISlide>(), 0);
        OmePages? last = null;
        foreach (var (index, image) in images.Index())
        {
            if (image != main && last is not null && IsCopy(image, last))
            {
                last = image;
            }
            else if (image == main || (HasResolution(image) && (hasAllScenes || IsLikeMain(image, images.ElementAtOrDefault(index + 1)))))
            {
                var resolution = main.Image.Resolution ?? Resolution.FromTags(main.First.Property);
                scenes.Add(new TiledSlide(Format, image.OpenLevels(isAlone), resolution, [])
                {
                    Cache = cache,
                    Magnification = magnification,
                    HasColourProfile = main.First.HasColourProfile,
                    TagResolution = Resolution.FromTags(main.First.Property),
                });
                last = image;
            }
            else
            {
                leftOut++;
            }
        }

        return (scenes, leftOut);

        bool HasResolution(OmePages image) => image.Image.Resolution?.Mean <= finest * MaxResolutionRatio;

        bool IsOnlyImage(OmePages image) => images.TrueForAll(other => other == image || IsCopy(other, image));

        bool IsLikeMain(OmePages image, OmePages? next) => image.First.IsTiled == main.First.IsTiled
            && (!image.First.LooksLikePhotoBeside(main.First) || (next is not null && image.First.IsDecodable && IsCopy(next, image)))
            && ShowsTissue(image);
    }

    private static bool ShowsTissue(OmePages image) => TissueLook.IsTissue(image.First, () => image.OpenLevels(isAlone: false));

    /// <summary>Returns true if an image is a level of the one before: some converters list each level as an image.</summary>
    private static bool IsCopy(OmePages image, OmePages finer) => image.First.IsSmallerCopyOf(finer.First) && image.First.IsDecodable
        && PyramidCheck.ShowsSame(new TiledSlide(Format, [finer.OpenLevels(isAlone: false)[0], image.OpenLevels(isAlone: false)[0]], null,
            []));
}
