using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>Checks and converts float16 values, several at a time.</summary>
internal static class HalfFloats
{
    /// <summary>Returns true if no value has all bits of its exponent set.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool AreFinite(ReadOnlySpan<Half> values)
    {
        var exponent = Vector512.Create<short>(0x7C00);
        var highest = Vector512<short>.Zero;
        var vectors = MemoryMarshal.Cast<Half, Vector512<short>>(values);
        foreach (var vector in vectors)
            highest = Vector512.Max(highest, vector & exponent);
        var areFinite = !Vector512.EqualsAny(highest, exponent);
        foreach (var value in values[(vectors.Length * Vector512<short>.Count)..])
            areFinite &= Half.IsFinite(value);
        return areFinite;
    }

    /// <summary>Converts finite values exactly.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Widen(ReadOnlySpan<Half> values, Span<float> destination)
    {
        // The shift puts exponent and fraction in place. The factor 2^112 corrects the exponent's bias, also of subnormal values.
        var fields = Vector512.Create(int.MinValue | (0x7FFF << 13));
        var factor = Vector512.Create((127 + 112) << 23).AsSingle();
        var vectors = MemoryMarshal.Cast<Half, Vector512<short>>(values);
        var wide = MemoryMarshal.Cast<float, Vector512<float>>(destination);
        for (var i = 0; i < vectors.Length; i++)
        {
            var low = Vector512.WidenLower(vectors[i]);
            var high = Vector512.WidenUpper(vectors[i]);
            wide[2 * i] = ((low << 13) & fields).AsSingle() * factor;
            wide[(2 * i) + 1] = ((high << 13) & fields).AsSingle() * factor;
        }

        for (var i = vectors.Length * Vector512<short>.Count; i < values.Length; i++)
            destination[i] = (float)values[i];
    }
}
