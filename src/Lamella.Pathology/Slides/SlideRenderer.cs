namespace Lamella.Pathology;

/// <summary>Keeps a slide open, and renders its pictures as JPEG when a browser needs them. Not thread-safe.</summary>
internal sealed class SlideRenderer : IDisposable
{
    /// <summary>Bounds of a square: pixels of its picture, and pixels of the slide, on each side.</summary>
    private const int MaxPixels = 2048, MaxSide = 16_384;

    private readonly ISlide slide;
    private readonly Lazy<RegionReader> reader;

    /// <exception cref="SlideException">The slide is unreadable.</exception>
    public SlideRenderer(string file)
    {
        slide = SlideOpener.Open(file);
        Pyramid = SlidePyramid.Of(slide, scale: 1);
        reader = new(() => new RegionReader(slide, PyramidCheck.UsableLevels(slide), Fidelity.Overview));
    }

    /// <summary>Gets the pyramid, whose last level has all of the scanner's pixels.</summary>
    public SlidePyramid Pyramid { get; }

    /// <summary>Renders an image of the pyramid; null if it has none at that place.</summary>
    public byte[]? Render(int level, int column, int row) => Pyramid.Render(slide, reader.Value, level, column, row);

    /// <summary>Renders a square that is given in level-0 pixels; null if it is outside the slide or too large.</summary>
    public byte[]? RenderSquare(int x, int y, double side, int pixels) =>
        x >= 0 && y >= 0 && x < Pyramid.Width && y < Pyramid.Height && side is >= 1 and <= MaxSide && pixels is >= 1 and <= MaxPixels
            ? SlidePyramid.RenderSquare(slide, x, y, side, pixels) : null;

    public void Dispose() => slide.Dispose();
}
