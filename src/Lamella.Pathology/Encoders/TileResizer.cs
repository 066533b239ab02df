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
        using var memory = new Scratch<byte>(from * to * 3);
        var narrowed = memory.Span;
        for (var y = 0; y < from; y++)
        {
            for (var at = 0; at < to * 3; at++)
                narrowed[(y * to * 3) + at] = Sum(rgb[((y * from * 3) + (at % 3))..], taps[at / 3], step: 3);
        }

        for (var y = 0; y < to; y++)
        {
            for (var at = 0; at < to * 3; at++)
                resized[(y * to * 3) + at] = Sum(narrowed[at..], taps[y], step: to * 3);
        }
    }

    private static byte Sum(ReadOnlySpan<byte> values, (int First, int[] Weights) tap, int step)
    {
        var sum = 1 << (Places - 1);
        for (var i = 0; i < tap.Weights.Length; i++)
            sum += values[(tap.First + i) * step] * tap.Weights[i];
        return (byte)Math.Clamp(sum >> Places, 0, 255);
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
