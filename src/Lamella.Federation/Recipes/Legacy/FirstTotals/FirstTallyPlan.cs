namespace Lamella.Federation;

/// <summary>The tallies of 0.3.0: only the training hospitals are summed under masks.</summary>
internal class FirstTallyPlan : TallyPlan
{
    public FirstTallyPlan(StudyProtocol model, NormalBins bins)
        : base(model, bins) => Stratified = new StratifiedMetrics(model, bins) { BesideOwn = null };

    public override bool WritesSlideScores => false;

    protected override Protection Protection => Protection.Perturbation;

    public override TalliedFigures ReadFigures(StudyTally tally, PatientGroup group) => new FirstFigures(Model, tally, group).Read();

    public override bool AsksAlone(StudyState study, RunState run, SiteId site)
    {
        if (study.SummingSites.Contains(site))
            return false;

        // An external hospital compares its patients with the totals of the training hospitals.
        return TallyRules.HasEnded(study, run) && !run.Masks!.Tallied.IsEmpty;
    }

    public override IEnumerable<Tally> ListAlone(bool trains) => trains ? All : All.Where(tally => tally.IsExternal).Concat(ListEffects());

    protected IEnumerable<Tally> ListEffects() => Effects.Declare().OrderBy(tally => tally.Round);

    protected override IEnumerable<Tally> Declare()
    {
        var tallies = Cohort.Declare().Concat(DeclareAccuracy()).Concat(Effects.Declare());
        return tallies.DistinctBy(tally => tally.Name);
    }

    protected virtual IEnumerable<Tally> DeclareAccuracy() =>
        [.. Bins.Declare(), .. Overall.Declare(), .. Stratified.Declare(PatientGroup.Development)];
}
