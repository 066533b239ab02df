namespace Lamella.Federation;

/// <summary>The tallies after private steps: only the tables of <see cref="PrivateCounts"/>.</summary>
internal sealed class CountedTallyPlan : TallyPlan
{
    private readonly PrivateCounts counts;

    public CountedTallyPlan(StudyProtocol model)
        : base(model, new CountedBins(model))
    {
        counts = new PrivateCounts(model, Bins);
        Overall = counts;
        Stratified = new StratifiedMetrics(model, Bins) { BesideOwn = null };
    }

    protected override Protection Protection => Protection.DifferentialPrivacy;

    protected override int NoiseMargin => 25;

    public override TalliedFigures ReadFigures(StudyTally tally, PatientGroup group) => new CountedFigures(Model, tally, group).Read();

    public override double GetNoiseFactor(int hospitals, PatientGroup group = PatientGroup.Development) => counts.GetNoise(hospitals);

    public override float[] Sum(int round, TalliedPatients? patients, AttemptOrder attempt, Blur draws, string subject,
        PatientGroup group = PatientGroup.Development)
    {
        // One patient's score must not decide whether the others count.
        var finite = patients is null ? null : KeepFiniteScores(patients.Scored);
        return base.Sum(round, finite, attempt, draws, subject, group);
    }

    protected override IEnumerable<Tally> Declare() => Bins.Declare();

    private static TalliedPatients KeepFiniteScores(ScoredPatients patients)
    {
        var rows = Enumerable.Range(0, patients.Count).Where(row => float.IsFinite(patients.Scores[row]));
        return new TalliedPatients(patients.Take([.. rows]));
    }

    private sealed class CountedBins(StudyProtocol model) : NormalBins(model)
    {
        public override IScale GetScale(TallyTotals totals, int output) => PrivateCounts.ReadScale(totals, CountBins(totals));

        /// <summary>Only counts leave, so every patient gets the probability in the middle of the bin.</summary>
        public override double ReadPredictionSum(TallyTotals totals, int output, int bin)
        {
            var table = ReadTable(totals, totals, output);
            var patients = table[0, false, bin] + table[0, true, bin];
            var logit = GetScale(totals, output).ValueAt(bin + 0.5);
            return patients / (1 + Math.Exp(-logit));
        }

        protected override Tally DeclareScores() => PrivateCounts.DeclareScores();

        protected override IEnumerable<Tally> DeclareTables() => base.DeclareTables().Where(tally => tally.Name == Counts);
    }

    private sealed class CountedFigures(StudyProtocol model, StudyTally tally, PatientGroup group) : FirstFigures(model, tally, group)
    {
        public override bool HasCharacteristics => false;

        protected override void ReadEstimates()
        {
            ReadSize();
            Overall = ReadOverall();
        }
    }
}
