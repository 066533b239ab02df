namespace Lamella.Worker;

/// <summary>Names pictures by the viewer's routes, and renders them on request. The last few slides stay open.</summary>
internal sealed class ServedSlides(SlideFiles files) : ICasePictures, IDisposable
{
    private const int MaxOpen = 8;

    private readonly List<(string File, SlideRenderer Slide)> open = [];

    public (string Name, SlidePyramid Pyramid) AddSlide(SlideRecord record, string slide, bool isFullSize,
        CancellationToken cancellation) =>
        ($"slides/{Uri.EscapeDataString(slide)}", Open(record.File).Pyramid);

    public string AddTile(SlideRecord record, string slide, int x, int y, double side, int pixels) =>
        $"tiles/{Uri.EscapeDataString(slide)}/{x}_{y}.jpg?side={side:R}&pixels={pixels}";

    /// <param name="render">Renders the picture; null if the slide has none at that place.</param>
    /// <exception cref="LamellaException">The slide or the picture does not exist.</exception>
    public byte[] Render(string slide, Func<SlideRenderer, byte[]?> render) =>
        (files.Find(slide) is { } record && File.Exists(record.File) ? render(Open(record.File)) : null)
        ?? throw new LamellaException(ErrorCodes.FileMissing, "This picture does not exist.", "Reload the page.");

    public void Dispose() => open.ForEach(o => o.Slide.Dispose());

    private SlideRenderer Open(string file)
    {
        var slide = open.Find(o => o.File == file).Slide ?? new SlideRenderer(file);
        open.RemoveAll(o => o.File == file);
        open.Add((file, slide));
        if (open.Count > MaxOpen)
        {
            open[0].Slide.Dispose();
            open.RemoveAt(0);
        }

        return slide;
    }
}
