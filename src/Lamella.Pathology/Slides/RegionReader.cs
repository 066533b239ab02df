using System.Buffers;

namespace Lamella.Pathology;

/// <summary>
/// Reads any rectangle of a slide at any size, resampled exactly. Not thread-safe; several readers may share a slide.
/// <para>
/// Reduced levels are compressed again, which changes features by up to a quarter. For features (<see cref="Fidelity.Features"/>) it
/// therefore reads level 0, or a
/// coarser level only if at least 8 x 8 of its pixels form one output pixel. The same tissue thus gives the same features whatever levels a
/// file has.
/// </para>
/// </summary>
internal sealed class RegionReader
{
    /// <summary>How much coarser than requested a level may be for display.</summary>
    private const double Tolerance = 1.02;

    /// <summary>Minimum pixels of a reduced level, in each direction, for one output pixel of a feature.</summary>
    private const double Oversampling = 8;

    private readonly ISlide slide;
    private readonly int levels;
    private readonly double oversampling;
    private readonly Resampler resampler = new();
    private (double Start, double Step, int Count, int Inputs) acrossKey, downKey;
    private AxisWeights? across, down;

    /// <param name="slide">The slide; the reader does not dispose it.</param>
    /// <param name="levels">Number of usable levels; coarser ones may be broken.</param>
    /// <param name="fidelity">The purpose of the pixels.</param>
    public RegionReader(ISlide slide, int levels, Fidelity fidelity) =>
        (this.slide, this.levels, oversampling) = (slide, Math.Min(levels, slide.Levels.Count),
            fidelity == Fidelity.Features ? Oversampling : 1);

    /// <summary>
    /// Gets the level for a reduction by <paramref name="scaleX"/> and <paramref name="scaleY"/> level-0 pixels per pixel.
    /// </summary>
    public int LevelFor(double scaleX, double scaleY)
    {
        var best = 0;
        for (var i = 1; i < levels; i++)
        {
            var level = slide.Levels[i];
            if (level.ScaleX * oversampling <= scaleX * Tolerance && level.ScaleY * oversampling <= scaleY * Tolerance
                && level.ScaleX > slide.Levels[best].ScaleX)
                best = i;
        }

        return best;
    }

    /// <summary>Reads a rectangle, in level-0 pixels, as an image of a given size.</summary>
    /// <param name="left">Left edge.</param>
    /// <param name="top">Upper edge.</param>
    /// <param name="width">Level-0 pixels across.</param>
    /// <param name="height">Level-0 pixels down.</param>
    /// <param name="columns">Width of the image in pixels.</param>
    /// <param name="rows">Height of the image in pixels.</param>
    /// <param name="rgb">Receives columns * rows * 3 bytes.</param>
    /// <exception cref="SlideException">The rectangle is unreadable.</exception>
    public void Read(double left, double top, double width, double height, int columns, int rows, Span<byte> rgb)
    {
        var index = LevelFor(width / columns, height / rows);
        var level = slide.Levels[index];
        var (x, w) = Window(left, width, level.ScaleX, level.Width);
        var (y, h) = Window(top, height, level.ScaleY, level.Height);
        var bytes = checked(w * h * 4);

        // A reader lives for one slide, but the pool gives a thread the same memory again.
        var buffer = ArrayPool<byte>.Shared.Rent(bytes);
        var (realX, realY) = slide.Read(index, x, y, w, h, buffer.AsSpan(0, bytes));
        Weights(ref across, ref acrossKey, (left / level.ScaleX) - realX, width / level.ScaleX / columns, columns, w);
        Weights(ref down, ref downKey, (top / level.ScaleY) - realY, height / level.ScaleY / rows, rows, h);
        resampler.Run(buffer.AsSpan(0, bytes), w, across!, down!, rgb);
        ArrayPool<byte>.Shared.Return(buffer);
    }

    /// <summary>Gets the pixels of a level that are needed for a range, including those that the weights reach.</summary>
    private static (long First, int Count) Window(double start, double length, double scale, long size)
    {
        const double grain = 1e-6;
        double from = start / scale, to = (start + length) / scale;
        // Ranges that match pixel edges need no neighbours.
        var whole = Math.Abs(from - Math.Round(from)) < grain && Math.Abs(to - Math.Round(to)) < grain;
        var reach = whole ? 0 : AxisWeights.Reach + 1;
        var first = Math.Clamp((long)Math.Floor(from + grain) - reach, 0, size - 1);
        var end = Math.Clamp((long)Math.Ceiling(to - grain) + reach, first + 1, size);
        return (first, (int)(end - first));
    }

    private static void Weights(ref AxisWeights? weights, ref (double, double, int, int) key, double start, double step,
        int count, int inputs)
    {
        if (weights is not null && key == (start, step, count, inputs))
            return;
        key = (start, step, count, inputs);
        weights = AxisWeights.Make(start, step, count, inputs);
    }
}
