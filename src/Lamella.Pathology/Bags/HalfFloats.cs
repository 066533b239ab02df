using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Checks and converts float16 values, several at a time.</summary>
internal static class HalfFloats
{
    /// <summary>Returns true if no value has all bits of its exponent set.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool AreFinite(ReadOnlySpan<Half> values)
    {
        var (exponent, highest) = (new Vector<short>(0x7C00), Vector<short>.Zero);
        var vectors = MemoryMarshal.Cast<Half, Vector<short>>(values);
        foreach (var vector in vectors)
            highest = Vector.Max(highest, vector & exponent);
        var areFinite = !Vector.EqualsAny(highest, exponent);
        foreach (var value in values[(vectors.Length * Vector<short>.Count)..])
            areFinite &= Half.IsFinite(value);
        return areFinite;
    }

    /// <summary>Converts finite values exactly.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Widen(ReadOnlySpan<Half> values, Span<float> destination)
    {
        // The shift puts exponent and fraction in place. The factor 2^112 corrects the exponent's bias, also of subnormal values.
        var (fields, factor) = (new Vector<int>(int.MinValue | (0x7FFF << 13)), Vector.AsVectorSingle(new Vector<int>((127 + 112) << 23)));
        var vectors = MemoryMarshal.Cast<Half, Vector<short>>(values);
        var wide = MemoryMarshal.Cast<float, Vector<float>>(destination);
        for (var i = 0; i < vectors.Length; i++)
        {
            Vector.Widen(vectors[i], out var low, out var high);
            wide[2 * i] = Vector.AsVectorSingle((low << 13) & fields) * factor;
            wide[(2 * i) + 1] = Vector.AsVectorSingle((high << 13) & fields) * factor;
        }

        for (var i = vectors.Length * Vector<short>.Count; i < values.Length; i++)
            destination[i] = (float)values[i];
    }
}
