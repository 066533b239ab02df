namespace Lamella.Federation;

/// <summary>The whole study is one unit, of which each round takes its share.</summary>
internal sealed class ShareTariff(TrainingPlan plan, PrivacySpec privacy) : BudgetTariff
{
    public override double UnitCost => privacy.GetCost();

    public override long PlannedUnits => 1;

    /// <summary>Gets the parts of the unit that a round takes.</summary>
    public RoundShares GetShares(string model, int round)
    {
        var method = plan[model];
        if (method is PrivateTraining training && method.KindOf(round) != RoundKind.Tally)
            return new RoundShares(training.GetFitShare(round), HeldOut: 0);

        // Hospitals that only test send zeros for all models but the primary one.
        double GetShare(PatientGroup group) =>
            plan.Study.HasExactTable(model) ? method.Tally!.FindPrivate(group)?.GetShare(method.Layout.TallyRoundOf(round)) ?? 0 : 0;
        return new RoundShares(GetShare(PatientGroup.Development), plan.Groups.HeldOut.Select(GetShare).DefaultIfEmpty().Max());
    }

    /// <summary>Rounds of unequal cost cannot be counted. No attempt costs more than the whole study.</summary>
    public override int? BoundForgottenUnits(int attempts) => attempts;
}
