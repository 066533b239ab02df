namespace Lamella.Bench;

/// <summary>
/// Made-up studies of 400 patients whose truth is known. Four hospitals differ in their risk and in their slides, and the outcome follows
/// two clinical values, of which the analyses name one.
/// </summary>
/// <param name="Features">The features of a slide.</param>
internal sealed record MadeUpAnalyses(int Features)
{
    private const int Patients = 400, Hospitals = 4, Population = 6000;
    private static readonly ImmutableArray<double> Times = [0.5, 1];

    public bool IsSurvival { get; init; }

    public int Hidden { get; init; }

    /// <summary>Gets the effect of the first feature on the logarithm of the risk.</summary>
    public double Signal { get; init; }

    /// <summary>Gets whether the rule is broken that fits are stratified by hospital.</summary>
    public bool IsPooled { get; init; }

    /// <summary>Gets whether the rule is broken that the score has no clinical input.</summary>
    public bool HasWholeScore { get; init; }

    /// <summary>Gets what a study claims: that the slides add, and that the risk groups differ.</summary>
    /// <param name="overlap">The factor on the variance; null for the report's own.</param>
    public (bool Adds, bool Differs) Claim(int seed, double? overlap = null)
    {
        var study = Run(seed);
        var figures = TallyTrial.Run(study.Protocol, study.Hospitals, seed);
        var factor = overlap ?? figures.VarianceFactor;
        var adds = study.Plan.Adjusted!.Read(figures.Totals, factor)[0]?.GetInterval().Low > 0;
        var risks = study.Plan.RiskGroups;
        return (adds, risks?.Fit.ReadScoreTest(figures.Totals, factor) is { } test && EffectsReader.GetP(test, risks.Count - 1) < 0.05);
    }

    /// <summary>
    /// Gets whether a study's intervals have what its models give in many new patients: the ratios of the score and of the clinical term,
    /// and the sensitivity or the survival of the highest risk group.
    /// </summary>
    public (bool Score, bool Clinical, bool Share) Cover(int seed)
    {
        var study = Run(seed);
        var figures = TallyTrial.Run(study.Protocol, study.Hospitals, seed, TallyTrial.AsOtherModel);
        var many = study.Score(Draw(-1 - seed, Population), row => row / Hospitals % TrialStudy.Folds);
        var truth = TallyTrial.RunExactly(study.Tallies.All, many);
        var (found, real) = (study.Plan.Adjusted!.Read(figures.Totals, figures.VarianceFactor), study.Plan.Adjusted.Read(truth, 1));
        bool Has(int term) => found[term]?.GetInterval() is var (low, high) && low <= real[term]!.Value && real[term]!.Value <= high;
        if (study.Plan.RiskGroups is { } groups)
        {
            var (point, survival) = (groups.ReadSurvival(figures.Totals, 2, figures.VarianceFactor)[1],
                groups.ReadSurvival(truth, 2, 1)[1].Survival);
            return (Has(0), Has(1), point.Low <= survival && survival <= point.High);
        }

        var (calls, all) = (figures.Totals[ConfusionCounts.Name], truth[ConfusionCounts.Name]);
        var noise = figures.Totals.CountNoise;
        var share = RateTables.GetShare(new NoisyCount(calls[3], noise), new NoisyCount(calls[2], noise), figures.VarianceFactor);
        var sensitivity = all[3] / (all[2] + all[3]);
        return (Has(0), Has(1), share.Low <= sensitivity && sensitivity <= share.High);
    }

    public TrialStudy Run(int seed, int patients = Patients) => new(Draw(seed, patients), Hidden, IsSurvival ? Times : null);

    private List<TrialPatient> Draw(int seed, int patients)
    {
        var (random, drawn) = (new RandomStream((ulong)seed, new SiteId("all"), "made-up", 0), new List<TrialPatient>());
        for (var i = 0; i < patients; i++)
        {
            var (shift, named, unnamed) = ((i % Hospitals) - 1.5, random.NextGaussian(), random.NextGaussian());
            var slide = new float[Features];
            for (var j = 0; j < slide.Length; j++)
                slide[j] = (float)(random.NextGaussian() + (j == 1 ? 0.6 * shift : 0));
            var risk = Math.Exp((0.5 * (shift + named + unnamed)) + (Signal * slide[0]) - 0.3);
            var (time, end) = (-Math.Log(1 - random.NextDouble()) / risk, 2 * random.NextDouble());
            drawn.Add(new(IsPooled ? 0 : i % Hospitals, IsSurvival ? time < end : random.NextDouble() < risk / (1 + risk),
                Math.Min(time, end), [named], HasWholeScore ? [.. slide, (float)named, (float)unnamed] : slide));
        }

        return drawn;
    }
}
