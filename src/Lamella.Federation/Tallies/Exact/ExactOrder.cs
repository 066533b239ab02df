namespace Lamella.Federation;

/// <summary>What a site has decided about exact totals, for one run's tally.</summary>
/// <param name="Consents">Whether its approval allows them.</param>
/// <param name="Exposed">The groups in which a difference from earlier totals would expose a few patients.</param>
/// <param name="IsPrimary">Whether the run's model is the primary one.</param>
internal sealed record ExactOrder(bool Consents, ImmutableArray<PatientGroup> Exposed, bool IsPrimary)
{
    /// <summary>Gets the groups whose exact table of outcomes has left in an earlier attempt. They get no second one.</summary>
    public ImmutableArray<PatientGroup> Tabled { get; init; } = [];
}
