namespace Lamella.Federation;

/// <summary>Masks every update, so that only the sum over all hospitals of an attempt can be read.</summary>
public sealed record SecureAggregationSpec
{
    /// <summary>With fewer hospitals, each can subtract its own update from the sum and read the other's.</summary>
    public const int UsualMinSites = 3;

    /// <summary>Gets whether regressions use secret weights and noise, and rare codes are counted over all hospitals.</summary>
    public bool Blur { get; init; } = true;

    /// <summary>
    /// Gets how many patients of a single hospital keep a column in the model; null: 30 in a new protocol. The column's sums can
    /// then describe that hospital alone.
    /// </summary>
    public int? CommonCode { get; init; }

    /// <summary>
    /// Gets whether a rare code is merged with its neighbour on a scale, or else counts as unknown. Otherwise it shares its weight with
    /// the variable's last code. Null: in a new protocol, yes.
    /// </summary>
    public bool? MergeRareCodes { get; init; }

    /// <summary>Gets how long an absent hospital is waited for before an attempt begins without it.</summary>
    public double DeadlineHours { get; init; } = 72;

    /// <summary>Gets the number of attempts that one approval covers.</summary>
    public int Attempts { get; init; } = 3;
}
