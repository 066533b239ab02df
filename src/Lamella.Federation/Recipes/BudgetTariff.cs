namespace Lamella.Federation;

/// <summary>Says what the rounds of a study with differential privacy cost a patient. A cost is the square of a Gaussian mu.</summary>
internal abstract class BudgetTariff
{
    /// <summary>Gets the cost of one unit in the study's account.</summary>
    public abstract double UnitCost { get; }

    /// <summary>Gets the units of a study that repeats no round.</summary>
    public abstract long PlannedUnits { get; }

    public abstract RoundCharge Charge(RoundKind kind, int round);

    /// <summary>Bounds the units that a site has spent after it has lost its records; null if its rounds can be counted.</summary>
    public abstract int? BoundForgottenUnits(int attempts);
}

/// <summary>What one round costs.</summary>
/// <param name="Shares">The parts of a unit that it takes; null for a whole unit.</param>
/// <param name="PaidRounds">If above 0, the round has an account apart from the study's, in which so many rounds are free.</param>
internal sealed record RoundCharge(double UnitCost, RoundShares? Shares = null, int PaidRounds = 0);
