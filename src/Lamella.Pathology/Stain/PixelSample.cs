using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>
/// An even sample of the stained pixels of many tiles, of bounded size. When it is full every second pixel is dropped and from then on half
/// as many are taken; nothing is drawn by chance, so the same tiles in the same order give the same sample.
/// </summary>
/// <param name="minDensity">Pixels whose mean density over red, green and blue is smaller are passed over.</param>
internal sealed class PixelSample(double minDensity)
{
    private const int MaxPixels = 1 << 16;
    private readonly List<byte> pixels = [];
    private readonly float minDensitySum = (float)(3 * minDensity);
    private int stride = 1, skip;

    public int Count => pixels.Count / 3;

    /// <summary>Their bytes, RGB.</summary>
    public ReadOnlySpan<byte> Rgb => CollectionsMarshal.AsSpan(pixels);

    /// <summary>Takes the pixels of a tile.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<byte> rgb)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(rgb.Length % 3, 0);
        var density = OpticalDensity.Table;
        for (var at = 0; at < rgb.Length; at += 3)
        {
            // Counted without a branch, which a sensor's noise makes unpredictable.
            var isStained = density[rgb[at]] + density[rgb[at + 1]] + density[rgb[at + 2]] >= minDensitySum;
            skip += Unsafe.BitCast<bool, byte>(isStained);
            if (skip < stride)
                continue;
            skip = 0;
            pixels.Add(rgb[at]);
            pixels.Add(rgb[at + 1]);
            pixels.Add(rgb[at + 2]);
            if (Count == MaxPixels)
                Halve();
        }
    }

    private void Halve()
    {
        var all = CollectionsMarshal.AsSpan(pixels);
        for (var i = 0; i < MaxPixels / 2; i++)
            all.Slice(i * 6, 3).CopyTo(all[(i * 3)..]);
        CollectionsMarshal.SetCount(pixels, MaxPixels / 2 * 3);
        stride *= 2;
    }
}
