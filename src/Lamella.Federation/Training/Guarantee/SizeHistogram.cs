namespace Lamella.Federation;

/// <summary>
/// Finds the typical size of values from noisy counts, without a guess. Its cells are the powers of 4 from 2^-10 to 2^16.
/// </summary>
internal static class SizeHistogram
{
    public const int Cells = 14;

    private const int FirstPower = -5;

    /// <summary>Divides a patient between the two cells around her value.</summary>
    public static double[] Place(double size)
    {
        var place = Math.Clamp(Math.Log(size, 4) - FirstPower, 0, Cells - 1);
        return [.. Enumerable.Range(0, Cells).Select(cell => Math.Max(0, 1 - Math.Abs(place - cell)))];
    }

    /// <summary>Reads the geometric mean of the fullest two neighbouring cells. The others have mostly noise.</summary>
    public static double ReadTypical(double[] counts)
    {
        var first = Enumerable.Range(0, Cells - 1).MaxBy(cell => counts[cell] + counts[cell + 1]);
        var upperShare = Math.Clamp(counts[first + 1] / Math.Max(1, counts[first] + counts[first + 1]), 0, 1);
        return Math.Pow(4, FirstPower + first + upperShare);
    }
}
