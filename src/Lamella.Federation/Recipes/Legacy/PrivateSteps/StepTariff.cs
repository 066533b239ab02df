namespace Lamella.Federation;

/// <summary>Each step of each model is one unit.</summary>
internal sealed class StepTariff(StudyProtocol study) : BudgetTariff
{
    public override double UnitCost => study.Privacy!.GetStepCost();

    public override long PlannedUnits => (long)PrivacySpec.Steps * study.Strategies.Length;

    public override RoundCharge Charge(RoundKind kind, int round)
    {
        if (kind != RoundKind.Tally)
            return new RoundCharge(UnitCost);

        // The steps of a model have paid for its first tally, since no patient is in both. Only a repeated one costs more.
        return new RoundCharge(UnitCost * PrivacySpec.Steps / PrivateCounts.Rounds, PaidRounds: PrivateCounts.Rounds);
    }

    public override int? BoundForgottenUnits(int attempts) => null;
}
