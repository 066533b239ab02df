namespace Lamella.Federation;

/// <summary>
/// Encodes noisy sums for masking. Each sum becomes four digits of 45 bits, since <see cref="FixedPoint"/> alone would round the squares
/// of small features to 0. Features from about 1e-12 to 1e12 keep their precision.
/// </summary>
internal static class WideColumns
{
    /// <summary>Values of each column: its count, and the digits of its sum and of its sum of squares.</summary>
    public const int ColumnValues = 1 + (2 * Digits);

    /// <summary>A digit has 18 bits before the point, and the 27 of <see cref="FixedPoint"/> after it.</summary>
    private const int Digits = 4, DigitBits = 45, HighestExponent = 66;

    public static double[] Encode(ColumnSums sums) =>
        [.. sums.Count.SelectMany((count, c) => (double[])[count, .. Split(sums.Sum[c]), .. Split(sums.SumOfSquares[c])])];

    public static ColumnSums Decode(double[] values)
    {
        var columns = values.Chunk(ColumnValues).ToList();
        var sums = columns.Select(column => Join(column[1..^Digits]));
        var squares = columns.Select(column => Math.Max(0, Join(column[^Digits..])));
        return new ColumnSums([.. columns.Select(column => (long)column[0])], [.. sums], [.. squares]);
    }

    private static IEnumerable<double> Split(double value)
    {
        for (var place = 0; place < Digits; place++)
        {
            var digit = FixedPoint.Decode(FixedPoint.Encode(value / UnitOf(place)));
            value -= digit * UnitOf(place);
            yield return digit;
        }
    }

    private static double Join(double[] digits) => digits.Select((digit, place) => digit * UnitOf(place)).Sum();

    private static double UnitOf(int place) => Math.ScaleB(1, HighestExponent - (place * DigitBits));
}
