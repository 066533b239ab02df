namespace Lamella.Federation;

/// <summary>
/// Cyclic weight transfer, Chang et al. 2018, "Distributed deep learning networks among institutions for medical imaging": the sites train
/// one after the other on the same model. The ledger records each visit as a round; a round of the protocol is a whole cycle.
/// </summary>
/// <remarks>A chain of visits inside one round would need its own rules for quorum and resuming.</remarks>
internal sealed class Cyclic(CyclicSpec spec) : IFederatedStrategy
{
    public StrategySpec Spec => spec;

    public int RoundsOnRecord(int rounds, int sites) => checked(rounds * sites);

    public IReadOnlyList<SiteId> Select(int round, IReadOnlyList<SiteId> sites) => [sites[(round - 1) % sites.Count]];
}
