namespace Lamella.Federation;

/// <summary>A metric of a model on a site's own test patients.</summary>
/// <param name="Name">Name of the metric; see <see cref="MetricNames"/>.</param>
/// <param name="Value">Its value; null where undefined or withheld.</param>
/// <param name="Low">Lower end of the 95 % interval; null where there is none.</param>
/// <param name="High">Upper end.</param>
internal sealed record ScoredMetric(string Name, double? Value, double? Low, double? High)
{
    /// <summary>The decimals that a hospital signs. All digits of many figures would together tell single patients' scores.</summary>
    public const int Decimals = 4;

    public ScoredMetric Round() => new(Name, Round(Value), Round(Low), Round(High));

    private static double? Round(double? value) => value is { } known ? Math.Round(known, Decimals) : null;
}
