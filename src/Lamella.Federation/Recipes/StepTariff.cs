namespace Lamella.Federation;

/// <summary>
/// What the steps of a retired study have cost, for a site that has lost its records. Each step of each model is one unit. In a study
/// with the totals of version 2, the whole study is.
/// </summary>
internal sealed class StepTariff(StudyProtocol study) : BudgetTariff
{
    public override double UnitCost => HasShares ? study.Privacy!.GetCost() : study.Privacy!.GetStepCost();

    public override long PlannedUnits => 0;

    private bool HasShares => study is { Analyses.Version: not null, IsEvaluation: false };

    public override int? BoundForgottenUnits(int attempts) => HasShares ? attempts : null;
}
