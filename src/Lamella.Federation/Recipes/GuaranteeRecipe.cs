namespace Lamella.Federation;

/// <summary>
/// The recipe with differential privacy: one <see cref="PrivateTraining"/> and its report. One epsilon covers all that leaves about
/// any patient (docs/explanations/guarantee.md).
/// </summary>
internal sealed class GuaranteeRecipe(TrainingPlan plan) : StudyRecipe(plan)
{
    public override Protection Protection => Protection.DifferentialPrivacy;

    public override bool CoversModels => true;

    public override int PatientFactor => 2;

    private PrivacySpec Guarantee => Plan.Guarantee!;

    public override List<(bool Applies, MaskConflict Conflict)> ListRequirements(int models) =>
    [
        .. MaskRequirements.OfMasks(Study),
        .. MaskRequirements.OfMaskedTraining(Study),
        .. MaskRequirements.OfTestSet(Study),
        .. GuaranteeRequirements.Of(Study, models),
    ];

    public override TrainingMethod CreateMethod(StrategySpec spec) => new PrivateTraining(Plan, spec);

    public override TallyPlan CreateTally(StudyProtocol model) => new PrivateTallyPlan(model);

    /// <summary>The fit takes a fixed number of rounds.</summary>
    public override bool? HasConverged(StrategySpec strategy, IReadOnlyList<RoundOutcome> rounds) => true;

    /// <summary>A changed table gets other noise, since equal noise would cancel in the difference of two approvals.</summary>
    public override long ReportPatients(long patients, DrawSource draws) =>
        Plan.AddCountNoise(patients, draws.Open((ulong)patients, Purposes.PatientCountNoise));

    public override string DescribeReaders() => Plan.Sum.MinSites switch
    {
        1 => "the coordinator sees the one hospital's model updates, with noise",
        2 => "the coordinator sees only sums over both training hospitals; each can read the other's part, which therefore has the "
            + "full noise",
        _ => base.DescribeReaders(),
    };

    public override string DescribeGuarantee()
    {
        var cost = Guarantee.GetCost();
        var recognised = PrivacyAccountant.GetMembersFound(cost);
        var text = $"Whoever holds patients' data can recognise at most {100 * recognised:0} % of the patients, "
            + $"at {100 * PrivacyAccountant.FalseAlarms:0} % false alarms, if half of the training hospitals are real and honest. "
            + $"{Disclosure.DescribeEpsilon(cost)} It covers the model, its figures and the numbers of patients.";
        if (Plan.Groups.HeldOut.IsEmpty)
            return text;
        return $"{text} A patient who is only tested has the same guarantee, if half of the hospitals in her group are real and honest.";
    }
}
