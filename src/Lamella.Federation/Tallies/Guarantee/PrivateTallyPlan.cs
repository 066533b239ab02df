namespace Lamella.Federation;

/// <summary>The tallies under the guarantee: a few bounded sums for each group, which leave however few its patients are.</summary>
internal sealed class PrivateTallyPlan : TallyPlan
{
    private readonly PrivateTally report;

    public PrivateTallyPlan(StudyProtocol model)
        : base(model, new ScoreBins(model))
    {
        report = ((PrivateTraining)model.Plan.Methods[0]).Report;
        Effects = new EffectPlan(model, Stratified) { RiskGroups = null };
    }

    public override int MinHeldOutPatients => 0;

    public override (int Count, ImmutableArray<double> Times) RiskLayout => (PrivateSurvival.Groups, report.Details!.Survival!.Times);

    protected override Protection Protection => Protection.DifferentialPrivacy;

    public override int CountNeeded(PatientGroup group) => 0;

    public override int CountNeededAtHospital(int hospitals) => 0;

    public override TalliedFigures ReadFigures(StudyTally tally, PatientGroup group) =>
        new PrivateFigures(Model, tally, group, report).Read();

    public override double GetNoiseFactor(int hospitals, PatientGroup group = PatientGroup.Development)
    {
        var named = Model.Plan.Groups.ListSites(group).Length;
        return 1 / Math.Sqrt(NoiseShares.CountHonest(named, hospitals));
    }

    protected override IEnumerable<Tally> Declare() =>
        Model.Plan.Groups.HeldOut.Prepend(PatientGroup.Development).SelectMany(report.Declare);
}
