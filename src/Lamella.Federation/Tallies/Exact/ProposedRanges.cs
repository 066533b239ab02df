namespace Lamella.Federation;

/// <summary>Narrow ranges of a score or a time, which a noisy histogram proposes. Hospitals count them without outcomes.</summary>
internal sealed class ProposedRanges
{
    /// <summary>A proposed edge gives way to a fixed one that is nearer than this share of a range.</summary>
    private const double MinDistance = 0.5;

    private readonly Func<double, double> shareBelow;

    /// <param name="proposed">Edges that divide the patients about equally.</param>
    /// <param name="declared">Edges that the protocol fixes: thresholds, or times.</param>
    /// <param name="shareBelow">Estimates the share of the patients below a value.</param>
    public ProposedRanges(IReadOnlyList<double> proposed, IReadOnlyList<double> declared, Func<double, double> shareBelow)
    {
        this.shareBelow = shareBelow;
        var minShare = MinDistance / (proposed.Count + 1);
        var apart = proposed.Where(edge => declared.All(other => Math.Abs(shareBelow(edge) - shareBelow(other)) >= minShare));
        Edges = [.. apart.Union(declared).Order()];
    }

    /// <summary>Gets the values between the ranges. Border b lies at edge b - 1, and has b ranges below it.</summary>
    public ImmutableArray<double> Edges { get; }

    public int Count => Edges.Length + 1;

    /// <summary>Gets whether a value on an edge belongs to the range below, as an event belongs to the interval that it ends.</summary>
    public bool IsClosedAbove { get; init; }

    /// <summary>
    /// Gets the first declared time beyond which nobody is followed; null for none. Those who reach it have a range of their own, so that
    /// follow-up which is cut at five years gives an estimate at five years.
    /// </summary>
    public double? Cut { get; init; }

    public int BorderAt(double edge) => Edges.IndexOf(edge) + 1;

    /// <summary>Gets the range of a value. Times are stored in single precision, and so are compared in it.</summary>
    public int RangeOf(double value)
    {
        if (value >= (float?)Cut)
            return BorderAt(Cut!.Value);
        return IsClosedAbove ? Edges.Count(edge => value > (float)edge) : Edges.Count(edge => value >= edge);
    }

    /// <summary>Gets where a value lies in its range, from -1 to 1.</summary>
    public double OffsetOf(double value)
    {
        var range = RangeOf(value);
        var start = range == 0 ? 0 : shareBelow(Edges[range - 1]);
        var end = range == Edges.Length ? 1 : shareBelow(Edges[range]);
        if (end <= start)
            return 0;

        var fraction = Math.Clamp((shareBelow(value) - start) / (end - start), 0, 1);
        return (2 * fraction) - 1;
    }
}
