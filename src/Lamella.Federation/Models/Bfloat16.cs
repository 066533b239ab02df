namespace Lamella.Federation;

/// <summary>Converts between float32 and bfloat16, which has the same range and 8 bits of precision.</summary>
internal static class Bfloat16
{
    private const int Shift = 16;

    /// <summary>Rounds to the nearest number, ties to even. What is not finite stays so.</summary>
    public static ushort Round(float value)
    {
        var bits = BitConverter.SingleToUInt32Bits(float.IsNaN(value) ? float.NaN : value);
        return (ushort)((bits + 0x7fff + ((bits >> Shift) & 1)) >> Shift);
    }

    public static float Widen(ushort value) => BitConverter.UInt32BitsToSingle((uint)value << Shift);

    /// <summary>Rounds values with error feedback: each gets what its last rounding lost, so that errors do not add up.</summary>
    /// <param name="values">The values [n]; receives the rounded ones.</param>
    /// <param name="lost">What was lost so far [n]; receives what is lost now.</param>
    public static void RoundWithFeedback(Span<float> values, Span<float> lost)
    {
        for (var i = 0; i < values.Length; i++)
        {
            var due = values[i] + lost[i];
            values[i] = Widen(Round(due));
            lost[i] = due - values[i];
        }
    }
}
