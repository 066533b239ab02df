namespace Lamella.Federation;

/// <summary>The tallies without masks: each hospital takes all rounds alone, and signs the totals with its score.</summary>
internal sealed class SignedTallyPlan(StudyProtocol model) : FirstTallyPlan(model, new FewBins(model))
{
    public override StudyTally ReadLedger(StudyState study, RunState run)
    {
        var training = StudyTally.ReadSignedTotals(study, run, SiteRole.Train);
        var external = StudyTally.ReadSignedTotals(study, run, SiteRole.External);
        return new StudyTally(Totals: [], Summed: 0, training, external);
    }

    public override TalliedFigures ReadFigures(StudyTally tally, PatientGroup group) => new AddedFigures(Model, tally, group).Read();

    public override bool AsksAlone(StudyState study, RunState run, SiteId site) => study.Plan[run.Run.Strategy].IsAnalysed(run.Run);

    public override IEnumerable<Tally> ListAlone(bool trains) => trains ? All : ListEffects();

    protected override IEnumerable<Tally> DeclareAccuracy() => Model.Task is BinaryTask ? Bins.Declare() : [];

    /// <summary>Each hospital adds the full noise, so the bins stay few.</summary>
    private sealed class FewBins(StudyProtocol model) : NormalBins(model)
    {
        protected override int CountBins(TallyTotals totals) => MinBins;
    }

    /// <summary>Each hospital has scaled and binned its own scores, so the sum of their totals gives curves, but no accuracy.</summary>
    private sealed class AddedFigures(StudyProtocol model, StudyTally tally, PatientGroup group) : TalliedFigures(model, tally, group)
    {
        public override bool HasEnoughForCurves() => Patients >= Federation.Tally.MinGroup;

        protected override TallyTotals ReadTotals() => Tally.Hospitals.IsEmpty ? base.ReadTotals() : TallyTotals.Add(Tally.Hospitals);

        protected override void ReadEstimates()
        {
            Patients = (int)Tally.Hospitals.Sum(hospital => hospital.Patients);
            Hospitals = Tally.Hospitals.Length;
        }
    }
}
