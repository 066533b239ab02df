using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>A filter for resizing tiles.</summary>
internal enum TileFilter
{
    Bilinear,

    Bicubic,
}

/// <summary>
/// Resizes square RGB tiles to the bytes that torchvision gives for a Pillow image, which is how published encoders are used: rows first,
/// then columns, each rounded to 8 bits, with a filter that widens when it shrinks. Thread-safe.
/// </summary>
internal sealed class TileResizer
{
    /// <summary>The key in an ONNX file's metadata that names its filter.</summary>
    public const string Key = "lamella.resize";

    /// <summary>Binary places of the weights.</summary>
    private const int Places = 22, Half = 1 << (Places - 1);

    /// <summary>Bytes that are handled at once. The rows in between have this much room after their end.</summary>
    private const int Lanes = 16;

    private readonly int from, to;
    private readonly (int First, int[] Weights)[] taps;

    /// <param name="from">Side of the given tiles.</param>
    /// <param name="to">Side of the results.</param>
    public TileResizer(TileFilter filter, int from, int to)
    {
        this.from = from;
        this.to = to;
        taps = [.. Enumerable.Range(0, to).Select(pixel => TapsOf(filter, pixel))];
    }

    /// <summary>Gets a filter's name in ONNX files, which never changes.</summary>
    public static string NameOf(TileFilter filter) => filter == TileFilter.Bicubic ? "bicubic" : "bilinear";

    /// <summary>Finds the filter that a file names; null if it names none.</summary>
    public static TileFilter? Find(IReadOnlyDictionary<string, string> metadata) =>
        Enum.GetValues<TileFilter>().Cast<TileFilter?>().FirstOrDefault(filter => metadata.GetValueOrDefault(Key) == NameOf(filter!.Value));

    /// <summary>Gets whether a model's bytes name a filter, as those of every graph that Lamella writes do.</summary>
    public static bool IsNamedIn(ReadOnlySpan<byte> model) => model.IndexOf(Encoding.UTF8.GetBytes(Key)) >= 0;

    public void Resize(ReadOnlySpan<byte> rgb, Span<byte> resized)
    {
        var rowBytes = to * 3;
        using var narrowed = new Scratch<byte>((from * rowBytes) + Lanes);
        using var levels = new Scratch<int>((from * 3) + Lanes);
        using var sums = new Scratch<int>(rowBytes + Lanes);
        for (var y = 0; y < from; y++)
        {
            Widen(rgb.Slice(y * from * 3, from * 3), levels.Span);
            SumAcross(levels.Span, sums.Span);
            Round(sums.Span, narrowed.Span.Slice(y * rowBytes, rowBytes));
        }

        for (var y = 0; y < to; y++)
        {
            var (first, weights) = taps[y];
            SumDown(narrowed.Span[(first * rowBytes)..], weights, sums.Span);
            Round(sums.Span, resized.Slice(y * rowBytes, rowBytes));
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Widen(ReadOnlySpan<byte> row, Span<int> levels)
    {
        var at = 0;
        for (; at + Lanes <= row.Length; at += Lanes)
        {
            var (lower, upper) = Widen(Vector128.Create(row.Slice(at, Lanes)));
            Store(lower, upper, levels.Slice(at, Lanes));
        }

        for (; at < row.Length; at++)
            levels[at] = row[at];
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static (Vector256<int> Lower, Vector256<int> Upper) Widen(Vector128<byte> bytes) =>
        Vector256.Widen(Vector256.WidenLower(bytes.ToVector256Unsafe()).AsInt16());

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Store(Vector256<int> lower, Vector256<int> upper, Span<int> target)
    {
        lower.CopyTo(target);
        upper.CopyTo(target[(Lanes / 2)..]);
    }

    /// <summary>Converts sums into bytes. They already contain the half that rounds them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Round(ReadOnlySpan<int> sums, Span<byte> row)
    {
        var at = 0;
        for (; at + Lanes <= row.Length; at += Lanes)
        {
            var part = sums.Slice(at, Lanes);
            var levels = Vector256.Narrow(Vector256.Create(part) >> Places, Vector256.Create(part[(Lanes / 2)..]) >> Places);
            var clamped = Vector256.Clamp(levels, Vector256<short>.Zero, Vector256.Create((short)255)).AsUInt16();
            Vector128.Narrow(clamped.GetLower(), clamped.GetUpper()).CopyTo(row.Slice(at, Lanes));
        }

        for (; at < row.Length; at++)
            row[at] = (byte)Math.Clamp(sums[at] >> Places, 0, 255);
    }

    /// <summary>Sums the three colours of a pixel at once. The next pixel overwrites the fourth sum.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void SumAcross(ReadOnlySpan<int> levels, Span<int> sums)
    {
        // No tap lies beyond the row.
        ref var row = ref MemoryMarshal.GetReference(levels[..((from * 3) + 1)]);
        foreach (var (first, weights) in taps)
        {
            var sum = Vector128.Create(Half);
            var at = (nuint)(3 * first);
            foreach (var weight in weights)
            {
                sum += Vector128.LoadUnsafe(ref row, at) * weight;
                at += 3;
            }

            sum.CopyTo(sums);
            sums = sums[3..];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void SumDown(ReadOnlySpan<byte> rows, int[] weights, Span<int> sums)
    {
        var rowBytes = to * 3;
        for (var column = 0; column < rowBytes; column += Lanes)
        {
            var lowerSum = Vector256.Create(Half);
            var upperSum = lowerSum;
            var at = column;
            foreach (var weight in weights)
            {
                var (lower, upper) = Widen(Vector128.Create(rows.Slice(at, Lanes)));
                lowerSum += lower * weight;
                upperSum += upper * weight;
                at += rowBytes;
            }

            Store(lowerSum, upperSum, sums.Slice(column, Lanes));
        }
    }

    private (int, int[]) TapsOf(TileFilter filter, int pixel)
    {
        var scale = (double)from / to;
        var (centre, widening) = ((pixel + 0.5) * scale, Math.Max(1, scale));
        var reach = (filter == TileFilter.Bicubic ? 2 : 1) * widening;
        var (first, end) = (Math.Max(0, (int)(centre - reach + 0.5)), Math.Min(from, (int)(centre + reach + 0.5)));
        var weights = Enumerable.Range(first, end - first).Select(i => Weigh(filter, Math.Abs(i + 0.5 - centre) / widening)).ToList();
        var sum = weights.Sum();
        return (first, [.. weights.Select(weight => (int)Math.Round(weight / sum * (1 << Places), MidpointRounding.AwayFromZero))]);
    }

    /// <summary>A triangle, or Keys' cubic with a = -0.5.</summary>
    private static double Weigh(TileFilter filter, double d) => filter == TileFilter.Bilinear ? Math.Max(0, 1 - d)
        : d < 1 ? 1 + (d * d * ((1.5 * d) - 2.5)) : d < 2 ? 2 - (d * (4 - (d * (2.5 - (0.5 * d))))) : 0;
}
