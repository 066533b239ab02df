namespace Lamella.Pathology;

/// <summary>The pages of a plain TIFF file, by what they show.</summary>
/// <param name="Main">The slide: one page, or those of red, green and blue.</param>
/// <param name="Copies">Its smaller copies.</param>
/// <param name="Others">Further pages, which may show tissue or the label.</param>
/// <param name="Photos">The word by which each photo is described. Photos are never read.</param>
/// <param name="DoubtfulPhotoCount">Number of these whose description only contains the word.</param>
/// <param name="IsSafeForOthers">True if the slide is the first page, and no photo can be taken for one of its levels.</param>
internal sealed record TiffPages(IReadOnlyList<TiffImage> Main, IReadOnlyList<TiffImage> Copies, IReadOnlyList<TiffImage> Others,
    IReadOnlyList<string> Photos, int DoubtfulPhotoCount, bool IsSafeForOthers)
{
    /// <summary>Sorts the pages of a file; null if it has none, or OME's metadata.</summary>
    /// <exception cref="SlideException">The file has only photos, or channels that are not colours.</exception>
    public static TiffPages? Of(TiffFile file)
    {
        var all = file.ImagesAt(file.Pages()).TakeWhile(page => page is { Width: > 0, Height: > 0 }).ToList();
        if (all.Count == 0 || OmeImage.IsOme(all[0].Description))
            return null;
        var photos = all.FindAll(page => IsPhoto(page, all));
        var rest = all.Except(photos).ToList();
        var whole = rest.FindAll(page => page == all[0] || !page.IsReduced);
        var largest = whole.MaxBy(page => page.Pixels) ?? throw SlideException.OnlyPhotos();
        var large = whole.FindAll(page => !page.LooksLikePhotoBeside(largest) || rest.Exists(p => p.IsReduced && p.IsSmallerCopyOf(page)));
        var first = ChooseTissue(file, whole, large);
        var channels = first.Samples == 1 ? Math.Min(whole.Count - whole.IndexOf(first), ImageJ.CountChannels(first.Description)) : 1;
        List<TiffImage> main = [.. OmeChannels.Choose([], channels).Select(whole.SkipWhile(page => page != first).ElementAt)];
        var (copies, others, last) = (new List<TiffImage>(), new List<TiffImage>(), first);
        foreach (var page in rest.SkipWhile(page => page != first).Except(main))
        {
            if (page.IsReduced || IsCopy(file, page, last))
                copies.AddRange(others.Count == 0 ? [page] : []);
            else
                others.Add(page);
            last = page;
        }

        return new TiffPages(main, copies, [.. whole.TakeWhile(page => page != first), .. others],
            photos.ConvertAll(page => PictureNames.FindLabelWord(page.Description)!),
            photos.Count(page => !PictureNames.NamesPhoto(page.Description)),
            first == all[0] && !photos.Exists(page => page is { IsTiled: true, IsReduced: true }));
    }

    /// <summary>Chooses the first page that shows tissue. Grey pages may be channels, and copies are no rivals.</summary>
    /// <param name="whole">The pages that are not marked as photos or copies.</param>
    /// <param name="large">Those of them that their size does not show to be photos.</param>
    private static TiffImage ChooseTissue(TiffFile file, List<TiffImage> whole, List<TiffImage> large)
    {
        var first = large[0];
        if (whole.Count == 1 || whole.TrueForAll(page => page.Samples == 1) || ShowsTissue(first))
            return first;
        if (whole.TrueForAll(page => page == first || IsCopy(file, page, first)))
            return first;
        return large.Skip(1).Union(whole).FirstOrDefault(ShowsTissue) ?? throw SlideException.NoClearTissue();

        bool ShowsTissue(TiffImage page) => TissueLook.IsTissue(page, () => [new TiffLevel(file, [page])]);
    }

    /// <summary>
    /// Returns true if a page is described as a photo. Descriptions are free text that levels repeat, so a word in the middle of one counts
    /// only beside a page that has none.
    /// </summary>
    private static bool IsPhoto(TiffImage page, List<TiffImage> all) => PictureNames.FindLabelWord(page.Description) is not null
        && (page.Description == all[0].Description ? all[0] : page).HasPhotoSize
        && (PictureNames.NamesPhoto(page.Description) || all.Exists(other => !other.IsReduced && !other.IsSmallerCopyOf(page)
            && PictureNames.FindLabelWord(other.Description) is null));

    /// <summary>Returns true if a page is a level of the one before, although it is not marked as one.</summary>
    private static bool IsCopy(TiffFile file, TiffImage page, TiffImage finer)
    {
        if (!page.IsSmallerCopyOf(finer))
            return false;
        ITileLevel[] levels = page.IsDecodable && finer.IsDecodable ? [new TiffLevel(file, [finer]), new TiffLevel(file, [page])] : [];
        return levels.Length == 0 || !levels.All(TiledSlide.CanRead)
            || PyramidCheck.ShowsSame(new TiledSlide(PlainTiff.Format, levels, null, []));
    }
}
