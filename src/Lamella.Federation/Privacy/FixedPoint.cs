namespace Lamella.Federation;

/// <summary>Encodes numbers as integers that add modulo 2^64. The sum of 128 hospitals cannot wrap.</summary>
internal static class FixedPoint
{
    /// <summary>Maximum number of hospitals in a sum.</summary>
    public const int MaxSites = 128;

    /// <summary>Maximum size of a value.</summary>
    public const double MaxValue = 1 << 28;

    private const double Scale = 1 << 27, WideUnit = 1 << 26;

    /// <exception cref="LamellaException">The value is too large or not finite; it is never clipped.</exception>
    public static ulong Encode(double value) => Math.Abs(value) < MaxValue ? (ulong)(long)Math.Round(value * Scale) : throw TooLarge();

    public static double Decode(ulong word) => (long)word / Scale;

    /// <summary>Splits a value of up to 2^54, such as a sum of squares, into two that can be encoded.</summary>
    public static double[] Split(double value)
    {
        var high = Math.Round(value / WideUnit);
        return [high, value - (high * WideUnit)];
    }

    /// <summary>Joins the sums of split values.</summary>
    public static double Join(ReadOnlySpan<double> parts) => (parts[0] * WideUnit) + parts[1];

    private static LamellaException TooLarge() => new(ErrorCodes.TrainingDiverged,
        $"An update contains a value that is not finite or exceeds {MaxValue:N0}, so it cannot be summed exactly.",
        "Scale the inputs (standardise: declared), give a numeric outcome its spread in the dictionary, or lower the learning rate.");
}
