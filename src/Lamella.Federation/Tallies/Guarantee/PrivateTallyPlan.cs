namespace Lamella.Federation;

/// <summary>The tallies under the guarantee: a few bounded sums for each group, which leave however few its patients are.</summary>
internal sealed class PrivateTallyPlan : TallyPlan
{
    private readonly Dictionary<PatientGroup, PrivateTally> groups;

    public PrivateTallyPlan(StudyProtocol model)
        : base(model)
    {
        var method = (PrivateTraining)model.Plan.Methods[0];
        var all = model.Plan.Groups.HeldOut.Prepend(PatientGroup.Development);
        groups = all.ToDictionary(group => group, group => PrivateReports.OfTraining(method, group));
        Effects = new EffectPlan(model, Stratified) { RiskGroups = null };
    }

    public override PrivateTally? FindPrivate(PatientGroup group) => groups.GetValueOrDefault(group);

    protected override IEnumerable<Tally> Declare() => groups.Values.SelectMany(group => group.Declare());
}
