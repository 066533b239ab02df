namespace Lamella.Federation;

/// <summary>Summarises the values of several seeds.</summary>
/// <param name="Count">Seeds with a defined value.</param>
/// <param name="Mean">Mean; null without values.</param>
/// <param name="Deviation">Standard deviation with n - 1; null with fewer than two values.</param>
internal readonly record struct Spread(int Count, double? Mean, double? Deviation)
{
    /// <summary>Summarises values, without the undefined ones.</summary>
    public static Spread Of(IEnumerable<double?> values)
    {
        var known = values.OfType<double>().ToArray();
        if (known.Length == 0)
            return default;
        var mean = known.Average();
        double? deviation = known.Length < 2 ? null : Math.Sqrt(known.Sum(v => (v - mean) * (v - mean)) / (known.Length - 1));
        return new Spread(known.Length, mean, deviation);
    }
}
