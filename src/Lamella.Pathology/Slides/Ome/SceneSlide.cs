namespace Lamella.Pathology;

/// <summary>The scenes of a file as one slide: side by side on white, in rows, the first in the upper left corner.</summary>
internal sealed class SceneSlide : ISlide
{
    /// <summary>
    /// Micrometres of which a scene's place is a multiple. Tiles of 112, 128, 224 and 256 um are then cut as if the scene were alone.
    /// </summary>
    private const double Pitch = 1792;

    /// <summary>Micrometres between scenes at least, so that no tile shows two.</summary>
    private const double MinGap = Pitch / 2;

    /// <summary>Pixels of a level that may be read whole, in place of a coarser one that its scene lacks.</summary>
    private const long MaxReducedPixels = 1 << 24;

    private readonly List<(ISlide Slide, long X, long Y)> scenes = [];

    /// <param name="slides">The scenes, with the same resolution; the slide disposes them.</param>
    /// <param name="leftOut">Number of the file's images that may be tissue and are not read.</param>
    public SceneSlide(IReadOnlyList<ISlide> slides, int leftOut, IReadOnlyList<IdentifyingInfo> identifying)
    {
        var (first, top) = (slides[0].Info, 0L);
        foreach (var row in slides.Chunk((int)Math.Ceiling(Math.Sqrt(slides.Count))))
        {
            var left = 0L;
            foreach (var slide in row)
            {
                scenes.Add((slide, left, top));
                left = PlaceAfter(left + slide.Info.Width, first.Resolution?.X);
            }

            top = PlaceAfter(top + row.Max(slide => slide.Info.Height), first.Resolution?.Y);
        }

        var (width, height) = (scenes.Max(s => s.X + s.Slide.Info.Width), scenes.Max(s => s.Y + s.Slide.Info.Height));
        Info = first with { Width = width, Height = height, SceneCount = slides.Count, LeftOutImageCount = leftOut };
        Identifying = identifying;
        Levels = slides.Count == 1 ? slides[0].Levels : [.. slides.MaxBy(slide => slide.Levels.Count)!.Levels
            .TakeWhile(level => slides.All(slide => CanReduce(slide, level.ScaleX)))
            .Select(level => level with
            {
                Width = (long)Math.Ceiling(width / level.ScaleX),
                Height = (long)Math.Ceiling(height / level.ScaleY),
            })];
    }

    public SlideInfo Info { get; }

    public IReadOnlyList<SlideLevel> Levels { get; }

    public IReadOnlyList<IdentifyingInfo> Identifying { get; }

    public (double X, double Y) Read(int level, long x, long y, int width, int height, Span<byte> bgrx)
    {
        if (scenes is [var only])
            return only.Slide.Read(level, x, y, width, height, bgrx);
        bgrx[..(width * height * 4)].Fill(255);
        var (scaleX, scaleY) = (Levels[level].ScaleX, Levels[level].ScaleY);
        foreach (var (slide, left, top) in scenes)
        {
            var (fromX, columns) = Overlap(x, width, left / scaleX, slide.Info.Width / scaleX);
            var (fromY, rows) = Overlap(y, height, top / scaleY, slide.Info.Height / scaleY);
            if (columns <= 0 || rows <= 0)
                continue;
            var part = RgbImage.Blank(columns, rows);
            new RegionReader(slide, slide.Levels.Count, Fidelity.Overview)
                .Read((fromX * scaleX) - left, (fromY * scaleY) - top, columns * scaleX, rows * scaleY, columns, rows, part.Pixels);
            TiledSlide.Copy(part, fromX - x, fromY - y, width, height, bgrx);
        }

        return (x, y);
    }

    public void Dispose() => scenes.ForEach(scene => scene.Slide.Dispose());

    private static long PlaceAfter(long end, double? micronsPerPixel) =>
        micronsPerPixel is { } microns ? (long)Math.Round(Math.Ceiling(((end * microns) + MinGap) / Pitch) * Pitch / microns) : end;

    private static bool CanReduce(ISlide slide, double scale) =>
        slide.Levels[^1] is var coarsest && (coarsest.ScaleX * 2 >= scale || coarsest.Width * coarsest.Height <= MaxReducedPixels);

    /// <summary>Gets the whole pixels of a range that are inside a scene.</summary>
    private static (long First, int Count) Overlap(long start, int length, double sceneStart, double sceneLength)
    {
        var first = Math.Max(start, (long)Math.Ceiling(sceneStart));
        return (first, (int)Math.Max(0, Math.Min(start + length, (long)(sceneStart + sceneLength)) - first));
    }
}
