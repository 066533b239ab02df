namespace Lamella.Pathology;

/// <summary>An image of an OME-TIFF file, with its pages.</summary>
internal sealed class OmePages
{
    private readonly TiffFile file;
    private readonly IReadOnlyList<long> places;
    private readonly long next;

    private OmePages(TiffFile file, IReadOnlyList<long> places, OmeImage image, long next)
    {
        (this.file, this.places, this.next, Image) = (file, places, next, image);
        First = Read(image.GetAnyPage(next));
    }

    public OmeImage Image { get; }

    /// <summary>Gets one of its pages; all have the same size and kind of pixels.</summary>
    public TiffImage First { get; }

    /// <summary>Gets whether the image is only the first page of the file, which is what other readers show.</summary>
    public bool IsFirstPage => Image.GetAnyPage(next) == 0 && Image.CountPages(First.Samples) == 1;

    /// <summary>Finds the pages of the images that are in a file.</summary>
    /// <exception cref="SlideException">The metadata do not fit the pages.</exception>
    public static List<OmePages> List(TiffFile file, IReadOnlyList<OmeImage> images)
    {
        var (places, all, next) = (file.Pages().ToList(), new List<OmePages>(), 0L);
        foreach (var image in images.Where(image => !image.IsElsewhere))
        {
            var pages = new OmePages(file, places, image, next);
            if (images.Count > 1 && !image.Fits(pages.First))
                throw SlideException.Damaged("its OME metadata do not fit its images");
            all.Add(pages);
            next = image.GetAnyPage(next) + image.CountPages(pages.First.Samples);
        }

        return all;
    }

    /// <summary>Opens the image and its smaller copies, finest first.</summary>
    /// <param name="isAlone">True if the file has no other image, so that pages marked as smaller copies belong to this one.</param>
    /// <exception cref="SlideException">It is damaged, or its pixels are stored in a way that is not supported.</exception>
    public List<ITileLevel> OpenLevels(bool isAlone)
    {
        var pages = OmeChannels.Choose(Image.Channels, Image.CountChannels(First.Samples))
            .Select(channel => Read(Image.FindPage(channel, First.Samples, next) ?? throw SlideException.Unsupported(
                "Some of its colours or depths of focus are in other files.", "Export the slide as one OME-TIFF file."))).ToList();
        var reduced = isAlone && IsFirstPage ? file.ImagesAt(places).Where(page => page.IsReduced) : [];
        return TiffLevel.OpenPyramid(file, pages, reduced, Image.SignificantBits);
    }

    private TiffImage Read(long page) => page >= 0 && page < places.Count && file.ImageAt(places[(int)page]) is { Width: > 0 } image
        ? image : throw SlideException.Damaged("an image that its OME metadata list is missing");
}
