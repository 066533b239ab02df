namespace Lamella.Federation;

/// <summary>
/// Lists the tallies of a model. The layout of the masked files, the dossier and the report all read it (docs/explanations/tally.md).
/// </summary>
internal sealed class TallyPlan
{
    /// <summary>The ledger keeps so many decimals of a total, far below its noise.</summary>
    private const int Decimals = 4;

    private readonly StudyProtocol model;

    public TallyPlan(StudyProtocol model)
    {
        this.model = model;
        Cohort = new CohortCounts(model);
        Bins = new ScoreBins(model);
        Overall = ChooseOverallFigure();
        Stratified = new StratifiedMetrics(model, Bins);
        Effects = new EffectPlan(model, Stratified);
        if (model.Plan.Methods[0] is PrivateRegression method)
        {
            Private = new PrivateTally(method);
        }
        else if (model.Plan.HasFullTally)
        {
            Slope = model.Task is BinaryTask ? new CalibrationSlope(Bins) : null;
            FollowUp = model.Task is SurvivalTask ? new MedianFollowUp(Bins) : null;
            TileCount = model.Inputs.Bags is { Kind: BagKind.Tiles } ? new TileCountCheck(model.Task) : null;
            SlideGain = SlideGain.AppliesTo(model) && !model.IsEvaluation ? new SlideGain(model, Bins) : null;
        }

        All = [.. DeclareAllGroups().OrderBy(tally => tally.Round)];

        var cells = All.Sum(tally => tally.Cells);
        Format = new VectorFormat(new ParameterManifest([new("cells", [cells], InitLaw.Zeros, 0)]), [""]);
    }

    public ImmutableArray<Tally> All { get; }

    public int Rounds => All[^1].Round + 1;

    /// <summary>Gets the format of a hospital's file in every round; the cells of the other rounds are 0.</summary>
    public VectorFormat Format { get; }

    /// <summary>Gets the tally that replaces all others where a guarantee covers all that leaves; otherwise null.</summary>
    public PrivateTally? Private { get; }

    public CohortCounts Cohort { get; }

    public ScoreBins Bins { get; }

    public IOverallFigure Overall { get; }

    public StratifiedMetrics Stratified { get; }

    public EffectPlan Effects { get; }

    public CalibrationSlope? Slope { get; }

    public MedianFollowUp? FollowUp { get; }

    public TileCountCheck? TileCount { get; }

    public SlideGain? SlideGain { get; }

    public bool HasBrierScore => Private is null && model.Plan.HasFullTally && model.Task is BinaryTask or MulticlassTask;

    /// <summary>Gets whether patients are scored again without their clinical values.</summary>
    public bool NeedsSlideScores => Effects.NeedsSlideScores || SlideGain is not null;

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

    /// <summary>Lists the tallies that a hospital outside a masked sum signs with its score, each with the full noise.</summary>
    public IEnumerable<Tally> ListAlone(bool trains)
    {
        if (trains)
            return All;

        var effects = Effects.Declare().OrderBy(tally => tally.Round);
        if (!model.Plan.HasTotals)
            return effects;
        return All.Where(tally => tally.IsExternal).Concat(effects);
    }

    /// <summary>Gets the factor on <see cref="Tally.Noise"/> with which each hospital of a masked sum adds its part.</summary>
    public double GetNoiseFactor(int hospitals, PatientGroup group = PatientGroup.Development)
    {
        if (Private is not null)
            return 1 / Math.Sqrt(NoiseShares.CountHonest(model.Plan.Groups.ListSites(group).Length, hospitals));
        if (Overall is PrivateCounts counts)
            return counts.GetNoise(hospitals);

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
        // Under a guarantee, one patient's score must not decide whether the others count.
        if (Overall is PrivateCounts && patients is not null)
            patients = KeepFiniteScores(patients.Scored);

        // The noise depends on all that the sums depend on, so that other sums get other noise.
        var earlier = attempt.Tally!.Value;
        var earlierHash = Convert.ToHexString(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(earlier)));
        var hospitals = attempt.Members?.Count(model.Plan.Groups.ListSites(group).Contains) ?? attempt.Sites;
        var noise = new NoiseSource(draws, GetNoiseFactor(hospitals, group), $"{subject}:{earlierHash}");

        var file = new List<float>();
        foreach (var tally in All)
        {
            var isDue = tally.Round == round && tally.Group == group;
            file.AddRange(isDue ? SumWithNoise(tally, patients, earlier, noise) : new float[tally.Cells]);
        }

        return [.. file];
    }

    /// <summary>Takes all rounds at a hospital outside a masked sum; null if it has too few patients to send any totals alone.</summary>
    /// <param name="summed">The masked totals of the training hospitals, with which its patients are compared; empty without any.</param>
    public ImmutableArray<TallyTotal>? SumAlone(TalliedPatients patients, bool trains, ImmutableArray<TallyTotal> summed, Blur draws,
        string subject)
    {
        if (patients.Scored.Count < Math.Max(1, model.Reporting.MinimumCell))
            return null;

        var noise = new NoiseSource(draws, Factor: 1, subject);
        var own = ImmutableArray<TallyTotal>.Empty;
        foreach (var tally in ListAlone(trains))
        {
            var isComparedWithTraining = tally.IsExternal && !summed.IsEmpty;
            var earlier = isComparedWithTraining ? summed : own;
            var sendsOnlyNoise = !isComparedWithTraining && TallyRules.IsSilentAlone(patients.Scored.Count);
            var included = sendsOnlyNoise ? null : patients with { IsAlone = true };
            var cells = SumWithNoise(tally, included, earlier, noise);
            own = own.Add(ToTotal(tally, cells.Select(cell => (double)cell)));
        }

        return own;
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

    private static TalliedPatients KeepFiniteScores(ScoredPatients patients)
    {
        var rows = Enumerable.Range(0, patients.Count).Where(row => float.IsFinite(patients.Scores[row]));
        return new TalliedPatients(patients.Take([.. rows]));
    }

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

    private IOverallFigure ChooseOverallFigure()
    {
        if (model.Plan is { CoversTests: true, CoversAll: false })
            return new PrivateCounts(model, Bins);
        if (model.Task is RegressionTask)
            return new OverallRSquared(Bins);
        return new OverallConcordance(Bins);
    }

    private List<Tally> DeclareAllGroups()
    {
        if (Private is not null)
            return [.. model.Plan.Groups.HeldOut.Prepend(PatientGroup.Development).SelectMany(Private.Declare)];
        var tallies = model.IsEvaluation ? [] : Declare(PatientGroup.Development);
        foreach (var group in model.Plan.Groups.HeldOut)
            tallies.AddRange(new HeldOutTallies(model, group).Declare(Declare(group)));
        return tallies;
    }

    private List<Tally> Declare(PatientGroup group)
    {
        if (Overall is PrivateCounts)
            return [.. Bins.Declare()];

        var tallies = Cohort.Declare().ToList();
        if (model.Plan.HasTotals || model.Task is BinaryTask)
            tallies.AddRange(Bins.Declare());
        if (model.Plan.HasTotals)
        {
            tallies.AddRange(Overall.Declare());
            tallies.AddRange(Stratified.Declare(group));
        }

        tallies.AddRange(Effects.Declare());
        tallies.AddRange(Slope?.Declare() ?? []);
        if (HasBrierScore)
            tallies.Add(BrierScore.Declare());
        if (FollowUp is not null)
            tallies.Add(FollowUp.Declare());
        if (group == model.Plan.Groups.Main)
        {
            tallies.AddRange(TileCount?.Declare() ?? []);
            tallies.AddRange(SlideGain?.Declare() ?? []);
        }

        // The ratios and the gain share the scale of the slide score.
        return [.. tallies.DistinctBy(tally => tally.Name)];
    }

    /// <param name="Factor">The factor on the declared noise.</param>
    /// <param name="Subject">Names all that a tally about the model depends on.</param>
    private sealed record NoiseSource(Blur Draws, double Factor, string Subject);
}
