namespace Lamella.Federation;

/// <summary>
/// Lists the tallies of a model. The layout of the masked files, the dossier and the report all read it (docs/explanations/tally.md).
/// </summary>
internal abstract class TallyPlan
{
    /// <summary>The ledger keeps so many decimals of a total, far below its noise.</summary>
    private const int Decimals = 4;

    protected TallyPlan(StudyProtocol model)
    {
        Model = model;
        Cohort = new CohortCounts(model);
        Bins = new ScoreBins(model);
        Stratified = new StratifiedMetrics(model, Bins);
        Effects = new EffectPlan(model, Stratified);
    }

    public IReadOnlyList<Tally> All => field ??= [.. Declare().OrderBy(tally => tally.Round)];

    public int Rounds => All[^1].Round + 1;

    /// <summary>Gets the format of a hospital's file in every round; the cells of the other rounds are 0.</summary>
    public VectorFormat Format => field ??= CreateFormat();

    public CohortCounts Cohort { get; }

    public ScoreBins Bins { get; }

    public StratifiedMetrics Stratified { get; }

    public EffectPlan Effects { get; protected init; }

    public CalibrationSlope? Slope { get; protected init; }

    /// <inheritdoc cref="Rescaling.AppliesTo"/>
    public bool Rescales { get; protected init; }

    public MedianFollowUp? FollowUp { get; protected init; }

    public TileCountCheck? TileCount { get; protected init; }

    public SlideGain? SlideGain { get; protected init; }

    public UpdateComparison? Update { get; protected init; }

    /// <summary>Gets the exact counts of a group without the guarantee; null if the training has it.</summary>
    public ExactTallies? Exact { get; protected init; }

    /// <summary>Gets whether patients are scored again without their clinical values.</summary>
    public bool NeedsSlideScores =>
        Effects.NeedsSlideScores || SlideGain is not null || Model.Analyses!.SlideMirror is not null;

    protected StudyProtocol Model { get; }

    /// <summary>Gets what hides single patients in the totals of the main group, besides masks.</summary>
    private Protection Protection =>
        FindPrivate(Model.Plan.Groups.Main) is null ? Protection.Perturbation : Protection.DifferentialPrivacy;

    /// <summary>Gets the variable whose declared scale bounds what a patient adds: the time, or a numeric outcome.</summary>
    public static Variable ScaleOf(StudyProtocol model) => model.Dictionary.First(v => v.Name == model.Task.OutcomeVariables[0]);

    public static bool HasScale(StudyProtocol model)
    {
        var variable = ScaleOf(model);
        var hasTypical = model.Task is SurvivalTask ? variable.Typical > 0 : variable.Typical is not null;
        return hasTypical && variable.Spread > 0;
    }

    /// <summary>Gets whether each of some totals has cells, and all of these are finite.</summary>
    public static bool AreNumbers(ImmutableArray<TallyTotal> totals) =>
        !totals.IsDefault && totals.All(total => total is { Cells.IsDefault: false } && total.Cells.All(double.IsFinite));

    /// <summary>Lists the files that a hospital sends in the rounds of the tally.</summary>
    public IEnumerable<Release> ListReleases(MaskedLayout layout) =>
        [new Release(RoundKind.Tally, Rounds, layout.LengthOf(RoundKind.Tally), Protection)];

    /// <summary>Gets the factor on <see cref="Tally.Noise"/> with which each hospital of a masked sum adds its part.</summary>
    public double GetNoiseFactor(int hospitals, PatientGroup group = PatientGroup.Development)
    {
        // Half of the hospitals, rounded up, reach the declared variance together. A guarantee counts those that the protocol names.
        var named = Model.Plan.Groups.FindGuarantee(group) is null ? hospitals : Model.Plan.Groups.ListSites(group).Length;
        return 1 / Math.Sqrt(NoiseShares.CountHonest(named, hospitals));
    }

    /// <summary>Finds the private sums of a group; null if it sends exact totals.</summary>
    public abstract PrivateTally? FindPrivate(PatientGroup group);

    /// <inheritdoc cref="CalibrationSlope.ReadRescaling"/>
    public Rescaling? ReadRescaling(TallyTotals training) => Rescales ? Slope!.ReadRescaling(training) : null;

    /// <summary>
    /// Reads the <see cref="ClinicalMirror"/> of the released model from the training patients' totals; null without one.
    /// </summary>
    public ImmutableArray<double>? ReadMirror(TallyTotals training) =>
        SlideGain?.Mirror.ReadCoefficients(training, ReadRescaling(training)?.Factor ?? 1);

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
        var ofGroup = new TallyTotals(earlier).Below(HeldOutTallies.PrefixOf(group));
        if (ExactVote.HasPassed(ofGroup))
            ExactVote.RequireOwnConsent(attempt.Exact, group, patients, ofGroup);

        var file = new List<float>();
        foreach (var tally in All)
        {
            if (tally.Round != round || tally.Group != group || !IsSent(tally, ofGroup, attempt.Exact is { IsPrimary: true }))
                file.AddRange(new float[tally.Cells]);
            else if (tally.Name == HeldOutTallies.PrefixOf(group) + ExactVote.Name)
                file.AddRange(ExactVote.Cast(attempt.Exact, group, patients, Model.Reporting.MinimumCell));
            else
                file.AddRange(SumWithNoise(tally.WithNoise(GetNoise(tally, ofGroup)), patients, earlier, noise));
        }

        return [.. file];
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

    /// <summary>After an objection, a group sends nothing.</summary>
    private static bool IsSent(Tally tally, TallyTotals ofGroup, bool isPrimary)
    {
        if (!ofGroup.Contains(ExactVote.Name))
            return tally.IsSent(isPrimary);
        return ExactVote.HasPassed(ofGroup) && tally.IsSent(isPrimary && ExactVote.AllowsTable(ofGroup));
    }

    private static double GetNoise(Tally tally, TallyTotals ofGroup) =>
        ExactVote.HasSmallHospitals(ofGroup) ? tally.SmallHospitalNoise ?? tally.Noise : tally.Noise;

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
