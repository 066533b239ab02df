namespace Lamella.Federation;

/// <summary>What a site has decided about exact totals, for one run's tally.</summary>
/// <param name="Consents">Whether its approval allows them.</param>
/// <param name="Exposed">The groups in which a difference from earlier totals would expose a few patients.</param>
/// <param name="IsPrimary">Whether the run's model is the primary one. It is read from <see cref="TallyPlan.PrimaryRound"/> on.</param>
internal sealed record ExactOrder(bool Consents, ImmutableArray<PatientGroup> Exposed, bool IsPrimary);
