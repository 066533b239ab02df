namespace Lamella.Pathology;

/// <summary>
/// Opens a TIFF file that has neither a vendor's nor OME's metadata. OpenSlide and libvips read its first page, whatever it shows. It is
/// decoded here where they would show a label, give wrong values or fail.
/// </summary>
internal static class PlainTiff
{
    public const string Format = "tiff";

    /// <summary>Returns true if a file is such a TIFF, should it be a TIFF at all.</summary>
    public static bool IsCandidate(string path) =>
        (OpenSlideLibrary.Version is null ? null : OpenSlideSlide.Detect(path)) is { } vendor ? vendor == "generic-tiff"
            : PictureSlide.IsPicture(path);

    /// <summary>Returns true if the other readers misread a file, so that it is decoded here.</summary>
    /// <exception cref="SlideException">The file is damaged, or shows no tissue.</exception>
    public static bool IsMisreadByOthers(string path)
    {
        using var file = IsCandidate(path) ? TiffFile.Open(path) : null;
        return file is not null && TiffPages.Of(file) is { } pages && IsMisread(file, pages);
    }

    /// <summary>Opens a slide; null for other files.</summary>
    /// <param name="hasAllScenes">True to read the pages that are otherwise left out.</param>
    /// <param name="openFirstPage">Opens the file with another reader.</param>
    /// <exception cref="SlideException">The file is damaged, shows no tissue, or stores pixels in a way that is not supported.</exception>
    public static ISlide? Open(string path, bool hasAllScenes, Func<string, ISlide> openFirstPage)
    {
        TiffPages? pages = null;
        var own = !IsCandidate(path) ? null : TiffFile.OpenSlide(path, file =>
            (pages = TiffPages.Of(file)) is not null && (IsMisread(file, pages) || (hasAllScenes && pages.Others.Count > 0))
                ? Decode(file, pages, hasAllScenes) : null);
        if (own is not null || pages is null || pages.Others.Count + pages.Photos.Count == 0)
            return own;
        var first = openFirstPage(path);
        return new SceneSlide([first], pages.Others.Count + pages.DoubtfulPhotoCount, [.. ListImages(pages), .. first.Identifying]);
    }

    private static bool IsMisread(TiffFile file, TiffPages pages)
    {
        var page = pages.Main[0];
        if (!pages.IsSafeForOthers || pages.Main.Count > 1)
            return true;
        var isOdd = page.IsJpeg2000 || (page.IsTiled && page.Lengths.Contains(0)) || ImageJ.FindUnit(page.Description) is not null;
        return page.IsDecodable && (isOdd || page.Bits == SignificantBits.All) && new TiffLevel(file, [page]) is var level
            && TiledSlide.CanRead(level) && (isOdd || SignificantBits.Find(level, stated: null) < SignificantBits.All);
    }

    private static SceneSlide Decode(TiffFile file, TiffPages pages, bool hasAllScenes)
    {
        var (main, cache) = (pages.Main[0], new TileCache());
        var resolution = Resolution.FromTags(main.Property);
        var further = pages.Others.Where(page => hasAllScenes && (Resolution.FromTags(page.Property) ?? resolution) == resolution).ToList();
        return new SceneSlide([Open(pages.Main, pages.Copies), .. further.Select(page => Open([page], []))],
            pages.Others.Count - further.Count + pages.DoubtfulPhotoCount,
            [.. ListImages(pages), .. IdentifyingInfo.Of(main.Description.Length > 0 ? ["tiff.ImageDescription"] : [], [])]);

        TiledSlide Open(IReadOnlyList<TiffImage> colours, IEnumerable<TiffImage> copies)
        {
            // In JPEG 2000, libvips 8.15 converts the colours once more for each level. Such levels are no copies.
            var levels = TiffLevel.OpenPyramid(file, colours, copies, statedBits: null);
            var sound = levels.TakeWhile((level, i) => i == 0 || !main.IsJpeg2000
                || PyramidCheck.ShowsSame(new TiledSlide(Format, [levels[i - 1], level], null, [])));
            return new TiledSlide(Format, [.. sound], resolution, [])
            {
                Cache = cache,
                Magnification = StatedMagnification.FromDescription(main.Description),
                HasColourProfile = main.HasColourProfile,
            };
        }
    }

    private static IReadOnlyList<IdentifyingInfo> ListImages(TiffPages pages) => IdentifyingInfo.OfImages(pages.Photos, pages.Others.Count);
}
