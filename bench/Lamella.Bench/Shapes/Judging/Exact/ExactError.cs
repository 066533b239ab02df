namespace Lamella.Bench;

/// <summary>How far a figure from exact totals lies from that of the predictions.</summary>
/// <param name="Limit">What 95 % of such errors must stay within.</param>
internal sealed record ExactError(string Figure, double Distance, double Limit)
{
    /// <summary>The error that stands for a withheld figure, and that no other can reach.</summary>
    private const double Withheld = 1;

    public static ExactError Of(string figure, double? error, double limit) => new(figure, Math.Abs(error ?? Withheld), limit);
}
