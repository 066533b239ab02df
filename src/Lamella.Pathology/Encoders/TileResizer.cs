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
    private const int Places = 22;

    /// <summary>Bytes that are summed at once.</summary>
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
        // Vectors can only sum whole rows, so the tile is transposed for the first step: each row is then one colour of one column.
        var bytes = (from * Math.Max(from, to) * 3) + Lanes;
        using var inputs = new Scratch<byte>(bytes);
        using var narrowed = new Scratch<byte>(bytes);
        ByteShuffles.Transpose(rgb, rows: from, columns: from * 3, inputs.Span);
        SumRows(inputs.Span, from * 3, narrowed.Span);
        ByteShuffles.Transpose(narrowed.Span, rows: to * 3, columns: from, inputs.Span);
        SumRows(inputs.Span, to * 3, resized);
    }

    /// <summary>Changes the number of rows.</summary>
    /// <param name="rows">The given rows, and room for a vector after them.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void SumRows(ReadOnlySpan<byte> rows, int rowBytes, Span<byte> target)
    {
        ref var source = ref MemoryMarshal.GetReference(rows[..((from * rowBytes) + Lanes)]);
        target = target[..(to * rowBytes)];
        var half = Vector256.Create(1 << (Places - 1));
        var white = Vector256.Create((short)255);
        var lowHalves = Vector256.Create(0xFFFF);
        foreach (var (first, weights) in taps)
        {
            for (var column = 0; column < rowBytes; column += Lanes)
            {
                var even = half;
                var odd = half;
                var at = (first * rowBytes) + column;
                foreach (var weight in weights)
                {
                    var pairs = Vector256.WidenLower(Vector128.LoadUnsafe(ref source, (uint)at).ToVector256Unsafe()).AsInt32();
                    even += (pairs & lowHalves) * weight;
                    odd += (pairs >>> 16) * weight;
                    at += rowBytes;
                }

                var levels = (((even >> Places) & lowHalves) | ((odd >> Places) << 16)).AsInt16();
                var clamped = Vector256.Clamp(levels, Vector256<short>.Zero, white).AsUInt16();
                var sums = Vector128.Narrow(clamped.GetLower(), clamped.GetUpper());
                target = ByteShuffles.Append(sums, Math.Min(Lanes, rowBytes - column), target);
            }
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
