namespace Lamella.Federation;

/// <summary>The tallies of the masked recipe: the same totals for the training patients and for each held-out group.</summary>
internal sealed class MaskedTallyPlan : TallyPlan
{
    public MaskedTallyPlan(StudyProtocol model)
        : base(model, model.Plan.Recipe.PermitsExactTotals ? new ExactBins(model) : new ScoreBins(model))
    {
        if (Bins is ExactBins exact)
            Exact = new ExactTallies(model, exact, Effects);

        HasBrierScore = model.Task is BinaryTask or MulticlassTask;
        if (model.Task is BinaryTask)
            Slope = new CalibrationSlope(Bins);
        if (model.Task is SurvivalTask)
            FollowUp = new MedianFollowUp(Bins);
        if (model.Inputs.Bags is { Kind: BagKind.Tiles })
            TileCount = new TileCountCheck(model.Task);
        if (SlideGain.AppliesTo(model) && !model.IsEvaluation)
            SlideGain = new SlideGain(model, Bins);
        if (model is { Updates: not null, Analyses.EarlierModel: not null, IsEvaluation: false })
            Update = new UpdateComparison(model, Bins);
        if (HospitalCalibration.AppliesTo(model))
            HospitalCalibration = new HospitalCalibration(model, Bins, Effects.RiskGroups);
    }

    protected override Protection Protection => Protection.Perturbation;

    public override int CountNeeded(PatientGroup group)
    {
        if (Model.Plan.Groups.ListSites(group).Length != 2)
            return base.CountNeeded(group);

        // Each of two hospitals adds the full noise, which doubles its variance.
        return Model.Reporting.MinimumCell + (int)(Math.Sqrt(2) * NoiseMargin);
    }

    public override TalliedFigures ReadFigures(StudyTally tally, PatientGroup group) => new TalliedFigures(Model, tally, group).Read();

    /// <summary>Lists the tallies of the main group as they are before any limit for small groups.</summary>
    public IEnumerable<Tally> ListPlain() => Declare(Model.Plan.Groups.Main).OrderBy(tally => tally.Round);

    protected override IEnumerable<Tally> Declare()
    {
        var tallies = Model.IsEvaluation ? [] : Declare(PatientGroup.Development);

        // The vote comes first. A held-out group takes it in the round in which it counts its patients.
        if (Exact is not null)
        {
            var groups = Model.Plan.Groups.Further.Prepend(Model.Plan.Groups.Main);
            tallies = [.. groups.Select(ExactVote.Declare), .. tallies.Select(tally => tally with { Round = tally.Round + 1 })];
        }

        foreach (var group in Model.Plan.Groups.HeldOut)
            tallies.AddRange(new HeldOutTallies(Model, group).Declare(DeclareHeldOut(group)));
        tallies.AddRange(Update?.Declare() ?? []);
        return tallies;
    }

    /// <summary>Hidden outcomes have no exact table, and get calibrations that need none.</summary>
    private List<Tally> DeclareHeldOut(PatientGroup group)
    {
        if (HiddenOutcomes.Find(Model, group) is null)
            return Declare(group);

        var ofHospitals = group == PatientGroup.External ? HospitalCalibration?.Declare() : null;
        return [.. Declare(group, hidesOutcomes: true), .. ofHospitals ?? [], .. Effects.RiskGroups?.DeclareHeldOut() ?? []];
    }

    private List<Tally> Declare(PatientGroup group, bool hidesOutcomes = false)
    {
        var tallies = Cohort.Declare().ToList();
        tallies.AddRange(Bins.Declare());
        tallies.AddRange(Overall.Declare());
        tallies.AddRange(Stratified.Declare(group));
        tallies.AddRange(Effects.Declare());
        tallies.AddRange(Slope?.Declare(hidesOutcomes) ?? []);
        if (HasBrierScore)
            tallies.Add(BrierScore.Declare());
        if (FollowUp is not null)
            tallies.Add(FollowUp.Declare());
        if (group == Model.Plan.Groups.Main)
        {
            tallies.AddRange(TileCount?.Declare() ?? []);
            tallies.AddRange(SlideGain?.Declare() ?? []);
        }

        // The ratios and the gain share the scale of the slide score.
        tallies = [.. tallies.DistinctBy(tally => tally.Name)];
        return Exact?.Extend(tallies) ?? tallies;
    }
}
