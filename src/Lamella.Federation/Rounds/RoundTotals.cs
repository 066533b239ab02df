namespace Lamella.Federation;

/// <summary>What quorum and early stopping know of a round: who contributed, and sums over them, but no single site's numbers.</summary>
/// <param name="Sites">The contributing sites.</param>
/// <param name="Samples">Their training patients.</param>
/// <param name="Loss">Training loss, weighted by patients; null if no site reported one.</param>
/// <param name="HoldoutLoss">Validation loss of the base model, weighted by patients; null if no site reported one.</param>
internal sealed record RoundTotals(IReadOnlyCollection<SiteId> Sites, long Samples, double? Loss = null, double? HoldoutLoss = null)
{
    /// <summary>Adds up what sites stated about their updates.</summary>
    public static RoundTotals Of(IReadOnlyCollection<UpdateSubmitted> updates) => new([.. updates.Select(u => u.Site)],
        updates.Sum(u => u.Samples), Mean(updates.Select(u => (u.Loss, u.Samples))),
        Mean(updates.Select(u => (u.HoldoutLoss, u.HoldoutSamples))));

    private static double? Mean(IEnumerable<(double? Value, long Patients)> sites) =>
        sites.Where(s => s.Value is not null).ToList() is { Count: > 0 } known
            ? known.Sum(s => s.Value!.Value * s.Patients) / known.Sum(s => s.Patients) : null;
}
