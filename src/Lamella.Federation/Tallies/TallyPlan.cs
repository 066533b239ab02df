namespace Lamella.Federation;

/// <summary>
/// Lists the tallies of a model. The layout of the masked files, the dossier and the report all read it (docs/explanations/tally.md).
/// </summary>
internal abstract class TallyPlan
{
    /// <summary>The ledger keeps so many decimals of a total, far below its noise.</summary>
    private const int Decimals = 4;

    /// <summary>Events are counted in five intervals of time, so the noise on their number has a standard deviation of about 8.</summary>
    private const int EventMargin = 30;

    protected TallyPlan(StudyProtocol model, ScoreBins bins)
    {
        Model = model;
        Cohort = new CohortCounts(model);
        Bins = bins;
        Overall = model.Task is RegressionTask ? new OverallRSquared(bins) : new OverallConcordance(bins);
        Stratified = new StratifiedMetrics(model, bins);
        Effects = new EffectPlan(model, Stratified);
    }

    public IReadOnlyList<Tally> All => field ??= [.. Declare().OrderBy(tally => tally.Round)];

    public int Rounds => All[^1].Round + 1;

    /// <summary>Gets the format of a hospital's file in every round; the cells of the other rounds are 0.</summary>
    public VectorFormat Format => field ??= CreateFormat();

    public CohortCounts Cohort { get; }

    public ScoreBins Bins { get; }

    public IOverallFigure Overall { get; protected init; }

    public StratifiedMetrics Stratified { get; protected init; }

    public EffectPlan Effects { get; protected init; }

    public CalibrationSlope? Slope { get; protected init; }

    public HospitalCalibration? HospitalCalibration { get; protected init; }

    public MedianFollowUp? FollowUp { get; protected init; }

    public TileCountCheck? TileCount { get; protected init; }

    public SlideGain? SlideGain { get; protected init; }

    public UpdateComparison? Update { get; protected init; }

    public bool HasBrierScore { get; protected init; }

    /// <summary>Gets what a group with exact totals adds; null if the protocol permits none.</summary>
    public ExactTallies? Exact { get; protected init; }

    /// <summary>Gets the first round that depends on which model is the primary one; null if none does.</summary>
    public int? PrimaryRound => Exact is null ? null : ExactTallies.PrimaryRound + 1;

    /// <summary>Gets whether patients are scored again without their clinical values.</summary>
    public bool NeedsSlideScores => Effects.NeedsSlideScores || SlideGain is not null;

    /// <summary>Gets the number of a survival study's risk groups, and the times at which their survival is estimated.</summary>
    public virtual (int Count, ImmutableArray<double> Times) RiskLayout => (Effects.RiskGroups!.Count, Effects.RiskGroups.Times);

    /// <summary>Gets the fewest held-out patients who get more totals than their number.</summary>
    public virtual int MinHeldOutPatients => Tally.MinGroup;

    protected StudyProtocol Model { get; }

    /// <summary>Gets what hides single patients in the totals, besides masks.</summary>
    protected abstract Protection Protection { get; }

    /// <summary>
    /// Gets the patients that a figure needs beyond the smallest cell, roughly: one standard deviation of a count's noise, and as many
    /// as that noise can take away.
    /// </summary>
    protected int NoiseMargin => Model.Task is SurvivalTask ? EventMargin : 8;

    /// <summary>Gets the variable whose declared scale bounds what a patient adds: the time, or a numeric outcome.</summary>
    public static Variable ScaleOf(StudyProtocol model) => model.Dictionary.First(v => v.Name == model.Task.OutcomeVariables[0]);

    public static bool HasScale(StudyProtocol model)
    {
        var variable = ScaleOf(model);
        var hasTypical = model.Task is SurvivalTask ? variable.Typical > 0 : variable.Typical is not null;
        return hasTypical && variable.Spread > 0;
    }

    /// <summary>Gets whether totals are those of some tallies, and no more.</summary>
    public static bool Fits(IEnumerable<Tally> declared, ImmutableArray<TallyTotal> totals)
    {
        if (totals.IsDefault || totals.Any(total => total is null || total.Cells.IsDefault))
            return false;
        if (!totals.All(total => total.Cells.All(double.IsFinite)))
            return false;

        var expected = declared.Select(tally => (tally.Name, tally.Cells));
        return expected.SequenceEqual(totals.Select(total => (total.Name, total.Cells.Length)));
    }

    /// <summary>Lists the files that a hospital sends in the rounds of the tally.</summary>
    public IEnumerable<Release> ListReleases(MaskedLayout layout) =>
        [new Release(RoundKind.Tally, Rounds, layout.LengthOf(RoundKind.Tally), Protection)];

    /// <summary>Counts the patients of the rarest outcome that a group needs for its figure.</summary>
    public virtual int CountNeeded(PatientGroup group) => Model.Reporting.MinimumCell + NoiseMargin;

    /// <summary>Counts the held-out patients that a hospital needs to enter the totals. Very few need two other hospitals.</summary>
    public virtual int CountNeededAtHospital(int hospitals) =>
        hospitals < SecureAggregationSpec.UsualMinSites ? Model.Reporting.MinimumCell : 0;

    /// <summary>Reads the figures of a group from its totals.</summary>
    public abstract TalliedFigures ReadFigures(StudyTally tally, PatientGroup group);

    /// <summary>Gets the factor on <see cref="Tally.Noise"/> with which each hospital of a masked sum adds its part.</summary>
    public virtual double GetNoiseFactor(int hospitals, PatientGroup group = PatientGroup.Development)
    {
        // Half of the hospitals, rounded up, reach the declared variance together.
        var half = (hospitals + 1) / 2;
        return 1 / Math.Sqrt(half);
    }

    public IEnumerable<Tally> OfRound(int round) => All.Where(tally => tally.Round == round);

    /// <summary>Gets a hospital's file of a round for one group; the cells of other groups are 0.</summary>
    /// <param name="patients">Null if the hospital adds only noise.</param>
    /// <param name="subject">Names the model; the noise depends on it.</param>
    public float[] Sum(int round, TalliedPatients? patients, AttemptOrder attempt, Blur draws, string subject,
        PatientGroup group = PatientGroup.Development)
    {
        // The noise depends on all that the sums depend on, so that other sums get other noise.
        var earlier = attempt.Tally!.Value;
        var earlierHash = Convert.ToHexString(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(earlier)));
        var hospitals = attempt.Members?.Count(Model.Plan.Groups.ListSites(group).Contains) ?? attempt.Sites;
        var noise = new NoiseSource(draws, GetNoiseFactor(hospitals, group), $"{subject}:{earlierHash}");

        // A new attempt repeats the totals of the training patients with other noise. That must not renew the noise of held-out ones.
        if (HiddenOutcomes.Find(Model, group) is not null)
            noise = noise with { Draws = draws.ForAllAttempts(hospitals), Subject = Model.Strategies[0].Name };

        var ofGroup = new TallyTotals(earlier).Below(HeldOutTallies.PrefixOf(group));
        var isExact = ofGroup.IsExact;
        if (isExact)
            ExactVote.RequireOwnConsent(attempt.Exact, group, patients);

        var file = new List<float>();
        foreach (var tally in All)
        {
            var isDue = tally.Round == round && tally.Group == group && tally.IsSent(isExact, attempt.Exact is { IsPrimary: true });
            if (!isDue)
                file.AddRange(new float[tally.Cells]);
            else if (tally.IsVote)
                file.AddRange(ExactVote.Cast(attempt.Exact, group, patients, Model.Reporting.MinimumCell));
            else
                file.AddRange(SumWithNoise(tally with { Noise = tally.GetNoise(ofGroup) }, patients, earlier, noise));
        }

        return [.. file];
    }

    /// <summary>Reads the figure that chooses the primary model. It needs only the rounds before <see cref="PrimaryRound"/>.</summary>
    public double? ReadChoiceFigure(StudyTally tally) => ReadFigures(tally, Model.Plan.Groups.Main).Overall?.Value;

    /// <summary>Leaves out the totals that no hospital has filled in.</summary>
    public ImmutableArray<TallyTotal> SelectSent(ImmutableArray<TallyTotal> totals)
    {
        var unsent = new HashSet<string>();
        foreach (var tallies in All.GroupBy(tally => tally.Group))
        {
            var ofGroup = new TallyTotals(totals).Below(HeldOutTallies.PrefixOf(tallies.Key));
            unsent.UnionWith(tallies.Where(tally => !tally.IsSent(ofGroup.IsExact, ofGroup.HasExactOutcomes)).Select(tally => tally.Name));
        }

        return totals.RemoveAll(total => unsent.Contains(total.Name));
    }

    /// <summary>Reads the sum of all hospitals' files of a round.</summary>
    public ImmutableArray<TallyTotal> Read(int round, double[] sums)
    {
        var totals = new List<TallyTotal>();
        var start = 0;
        foreach (var tally in All)
        {
            if (tally.Round == round)
                totals.Add(ToTotal(tally, sums.Skip(start).Take(tally.Cells)));
            start += tally.Cells;
        }

        return [.. totals];
    }

    /// <summary>Declares the tallies of all groups.</summary>
    protected abstract IEnumerable<Tally> Declare();

    /// <summary>Rounds the cells. Adding 0 turns a negative zero, which JSON would write with its sign, into 0.</summary>
    private static TallyTotal ToTotal(Tally tally, IEnumerable<double> cells) =>
        new(tally.Name, [.. cells.Select(cell => Math.Round(cell, Decimals) + 0.0)]);

    private static float[] SumWithNoise(Tally tally, TalliedPatients? patients, ImmutableArray<TallyTotal> earlier, NoiseSource noise)
    {
        // A model that overflows for one patient must not make the round fail, so such a hospital adds only noise.
        var cells = new double[tally.Cells];
        if (patients is not null && (!tally.IsAboutModel || patients.AllFinite))
            cells = tally.Sum(patients, new TallyTotals(earlier));

        var subject = tally.IsAboutModel ? $"{tally.Name}:{noise.Subject}" : tally.Name;
        return noise.Draws.AddToTally(cells, noise.Factor * tally.Noise, subject);
    }

    private VectorFormat CreateFormat()
    {
        var cells = All.Sum(tally => tally.Cells);
        return new VectorFormat(new ParameterManifest([new("cells", [cells], InitLaw.Zeros, 0)]), [""]);
    }

    /// <param name="Factor">The factor on the declared noise.</param>
    /// <param name="Subject">Names all that a tally about the model depends on.</param>
    private sealed record NoiseSource(Blur Draws, double Factor, string Subject);
}
