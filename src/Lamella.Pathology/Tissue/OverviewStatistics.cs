using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>
/// The level of every pixel of an overview, what kind it is, and per level: how many usable pixels have it, how many of them are stained by
/// their own colour, and the sum of their colours. Everything that tissue is decided by comes from here, in one pass over the picture.
/// </summary>
internal sealed class OverviewStatistics
{
    private const int LevelCount = 256;

    private readonly long[] red = new long[LevelCount], green = new long[LevelCount], blue = new long[LevelCount];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public OverviewStatistics(RgbImage overview, PixelKind[] kinds, TissueMethod method)
    {
        (Kinds, Levels) = (kinds, new byte[kinds.Length]);

        // Spans of a known length need no check of a byte as their index.
        var counts = Counts.AsSpan(0, LevelCount);
        var stained = Stained.AsSpan(0, LevelCount);
        var reds = red.AsSpan(0, LevelCount);
        var greens = green.AsSpan(0, LevelCount);
        var blues = blue.AsSpan(0, LevelCount);
        var levels = Levels;
        var pixels = overview.Pixels;
        for (int i = 0, at = 0; i < kinds.Length; i++, at += 3)
        {
            if (kinds[i] is not PixelKind.Usable)
                continue;
            byte r = pixels[at], g = pixels[at + 1], b = pixels[at + 2];
            var level = levels[i] = Level(r, g, b, method);
            counts[level]++;
            reds[level] += r;
            greens[level] += g;
            blues[level] += b;
            stained[level] += Unsafe.BitCast<bool, byte>(StainedPixel.IsStained(r, g, b));
        }
    }

    public PixelKind[] Kinds { get; }

    /// <summary>What is thresholded: glass is high. 0 where a pixel is not usable.</summary>
    public byte[] Levels { get; }

    public long[] Counts { get; } = new long[LevelCount];

    public long[] Stained { get; } = new long[LevelCount];

    public long Usable => Counts.Sum();

    /// <summary>Grey, or 255 less the range of the three values, so that with either method tissue is low.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static byte Level(byte red, byte green, byte blue, TissueMethod method) => method is not TissueMethod.Saturation
        ? StainedPixel.Grey(red, green, blue)
        : (byte)(255 - (Math.Max(red, Math.Max(green, blue)) - Math.Min(red, Math.Min(green, blue))));

    /// <summary>
    /// Mean colour of the usable pixels with a level from <paramref name="first"/> to <paramref name="last"/>; there must be some.
    /// </summary>
    public (double Red, double Green, double Blue) MeanColour(int first, int last)
    {
        double count = Sum(Counts, first, last);
        return (Sum(red, first, last) / count, Sum(green, first, last) / count, Sum(blue, first, last) / count);
    }

    /// <summary>Sum over the levels from <paramref name="first"/> to <paramref name="last"/>.</summary>
    public static long Sum(long[] values, int first, int last)
    {
        var sum = 0L;
        for (var i = first; i <= last; i++)
            sum += values[i];
        return sum;
    }
}
