namespace Lamella.Federation;

/// <summary>
/// Keeps a descriptive sum within what masks can carry. A code such as 99999 among small numbers then costs the table of patients that
/// variable's mean, and not the study its result.
/// </summary>
internal static class CappedSum
{
    /// <summary>The rest of the range is room for noise.</summary>
    private const double Cap = 0.99 * FixedPoint.MaxValue;

    public static double Limit(double sum) => Math.Clamp(sum, -Cap, Cap);

    /// <summary>Gets whether a total of squares may contain a hospital's capped sum.</summary>
    public static bool IsReached(double squares) => squares > 0.99 * Cap;
}
