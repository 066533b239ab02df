namespace Lamella.Federation;

/// <summary>The tallies of the masked recipe: the same exact totals for each group, unless its hospitals have the guarantee.</summary>
internal sealed class MaskedTallyPlan : TallyPlan
{
    private readonly PrivateTally? ofTesters;

    public MaskedTallyPlan(StudyProtocol model)
        : base(model)
    {
        Exact = new ExactTallies(model, Bins, Effects);
        Rescales = Rescaling.AppliesTo(model);
        if (Rescales || model.Task is BinaryTask)
            Slope = new CalibrationSlope(model, Bins);
        if (model.Task is SurvivalTask)
            FollowUp = new MedianFollowUp(Bins);
        if (model.Inputs.Bags is { Kind: BagKind.Tiles })
            TileCount = new TileCountCheck(model.Task);
        if (SlideGain.AppliesTo(model) && !model.IsEvaluation)
            SlideGain = new SlideGain(model, Bins);
        if (model is { Updates: not null, Analyses.EarlierModel: not null, IsEvaluation: false })
            Update = new UpdateComparison(model, Bins);

        // The test of the slides needs the training patients' mirror, which follows their vote.
        if (model.ExternalPrivacy is not null)
            ofTesters = new TesterReport(model).Create(model.IsEvaluation ? 0 : Math.Max(HeldOutRound, ClinicalMirror.Round + 2));
    }

    /// <summary>Gets the round in which held-out patients are first scored. They test the rescaled model, so they wait for it.</summary>
    private int HeldOutRound => Rescales ? CalibrationSlope.Steps + 2 : 1;

    public override PrivateTally? FindPrivate(PatientGroup group) => group == PatientGroup.External ? ofTesters : null;

    /// <summary>Lists the sums of a group under the names that they have in any group, and from round 0.</summary>
    public List<Tally> List(PatientGroup group)
    {
        List<Tally> tallies = [.. Cohort.Declare(), .. Bins.Declare(), .. Exact!.Declare(), .. new ConfusionCounts(Model).Declare()];
        tallies.AddRange(Model.Task is RegressionTask ? new OverallRSquared(Bins).Declare() : new OverallConcordance(Exact.Bins).Declare());
        tallies.AddRange(Stratified.Declare(group));
        tallies.AddRange(Effects.Declare());
        var isRescaled = Rescales && group == PatientGroup.Development;
        if (isRescaled || Model.Task is BinaryTask)
            tallies.AddRange(Slope!.Declare());
        if (isRescaled)
            tallies.AddRange(Slope!.DeclareRescaling());
        if (Model.Task is BinaryTask or MulticlassTask)
            tallies.Add(BrierScore.Declare());
        if (FollowUp is not null)
            tallies.Add(FollowUp.Declare());
        if (group != PatientGroup.Development && Effects.RiskGroups is { } risks)
            tallies.Add(risks.DeclareSizes());
        if (group == Model.Plan.Groups.Main)
        {
            tallies.AddRange(TileCount?.Declare() ?? []);
            tallies.AddRange(SlideGain?.Declare() ?? []);
        }

        // The ratios and the gain share the scale of the slide score.
        return [.. tallies.DistinctBy(tally => tally.Name)];
    }

    /// <summary>The vote comes first. A held-out group takes it in the round in which it counts its patients.</summary>
    protected override IEnumerable<Tally> Declare()
    {
        var groups = Model.Plan.Groups;
        var tallies = groups.Exact.Select(ExactVote.Declare).ToList();
        if (!Model.IsEvaluation)
            tallies.AddRange(List(PatientGroup.Development).Select(tally => tally with { Round = tally.Round + 1 }));
        foreach (var group in groups.HeldOut)
            tallies.AddRange(FindPrivate(group)?.Declare() ?? new HeldOutTallies(Model, group).Declare(List(group), HeldOutRound));
        tallies.AddRange(Update?.Declare() ?? []);
        return tallies;
    }
}
