namespace Lamella.Federation;

/// <summary>An interval, both ends included.</summary>
/// <param name="Low">Lower end.</param>
/// <param name="High">Upper end.</param>
internal readonly record struct Interval(double Low, double High)
{
    /// <summary>Standard errors from the middle of a 95 % interval to its ends, where errors are normal.</summary>
    public const double Z95 = 1.959963984540054;

    /// <summary>The same for a 97.5 % interval.</summary>
    internal const double Z975 = 2.241402727604947;

    /// <summary>Widens the interval to an estimate, which the percentiles of a skewed bootstrap can miss.</summary>
    internal Interval Including(double? estimate) => estimate is { } value ? new(Math.Min(Low, value), Math.Max(High, value)) : this;

    /// <summary>Gets Wilson's 95 % interval (1927) of a share among some patients.</summary>
    internal static Interval OfShare(double share, double patients)
    {
        var denominator = 1 + (Z95 * Z95 / patients);
        var centre = (share + (Z95 * Z95 / (2 * patients))) / denominator;
        var halfWidth = Z95 / denominator * Math.Sqrt((share * (1 - share) / patients) + (Z95 * Z95 / (4 * patients * patients)));
        return new Interval(centre - halfWidth, centre + halfWidth);
    }
}
