namespace Lamella.Federation;

/// <summary>The whole study is one unit, of which each round takes its share.</summary>
internal sealed class ShareTariff(PrivateTraining method) : BudgetTariff
{
    public override double UnitCost => method.Cost;

    public override long PlannedUnits => 1;

    /// <summary>Gets the parts of the unit that a round takes.</summary>
    public RoundShares GetShares(int round) => method.GetShares(round);

    /// <summary>Rounds of unequal cost cannot be counted. No attempt costs more than the whole study.</summary>
    public override int? BoundForgottenUnits(int attempts) => attempts;
}
