namespace Lamella.Federation;

/// <summary>Says what the rounds of a study with differential privacy cost a patient. A cost is the square of a Gaussian mu.</summary>
internal abstract class BudgetTariff
{
    /// <summary>Gets the cost of one unit in the study's account.</summary>
    public abstract double UnitCost { get; }

    /// <summary>Gets the units of a study that repeats no round.</summary>
    public abstract long PlannedUnits { get; }

    /// <summary>Bounds the units that a site has spent after it has lost its records; null if its rounds can be counted.</summary>
    public abstract int? BoundForgottenUnits(int attempts);
}
