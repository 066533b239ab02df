using System.Numerics.Tensors;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Changes masks by whole runs or vectors of pixels, since an overview has a million pixels or more.</summary>
internal static class PixelMasks
{
    /// <summary>Writes a value to each pixel of the target at which the mask has the given state.</summary>
    public static void Fill<T>(Span<T> target, T value, ReadOnlySpan<bool> mask, bool state = true)
    {
        while (mask.IndexOf(state) is >= 0 and var start)
        {
            var length = mask[start..].IndexOf(!state);
            var end = length < 0 ? mask.Length : start + length;
            target[start..end].Fill(value);
            target = target[end..];
            mask = mask[end..];
        }
    }

    /// <summary>Lists the pixels that are set.</summary>
    public static IEnumerable<int> List(bool[] mask)
    {
        for (var pixel = Array.IndexOf(mask, true); pixel >= 0; pixel = Array.IndexOf(mask, true, pixel + 1))
            yield return pixel;
    }

    /// <summary>Creates the mask of the pixels that have any of some signs.</summary>
    public static bool[] Select(ReadOnlySpan<ColourSigns> signs, ColourSigns wanted)
    {
        var mask = new bool[signs.Length];
        TensorPrimitives.BitwiseAnd(MemoryMarshal.AsBytes(signs), (byte)wanted, AsBytes(mask));
        TensorPrimitives.Min(AsBytes(mask), (byte)1, AsBytes(mask));
        return mask;
    }

    public static void Invert(Span<bool> mask) => TensorPrimitives.Xor(AsBytes(mask), (byte)1, AsBytes(mask));

    public static void Intersect(Span<bool> mask, Span<bool> other) =>
        TensorPrimitives.BitwiseAnd<byte>(AsBytes(mask), AsBytes(other), AsBytes(mask));

    public static void Unite(Span<bool> mask, Span<bool> other) =>
        TensorPrimitives.BitwiseOr<byte>(AsBytes(mask), AsBytes(other), AsBytes(mask));

    private static Span<byte> AsBytes(Span<bool> mask) => MemoryMarshal.AsBytes(mask);
}
