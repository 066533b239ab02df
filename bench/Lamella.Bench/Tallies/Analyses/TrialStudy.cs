namespace Lamella.Bench;

/// <summary>A patient of a trial of the analyses.</summary>
/// <param name="Terms">The clinical values to adjust for, in standard deviations. The first one divides two subgroups at 0.</param>
/// <param name="Inputs">What the model reads.</param>
internal sealed record TrialPatient(int Hospital, bool IsEvent, double Time, double[] Terms, float[] Inputs);

/// <summary>A cross-validation in one place, whose scores go through the hospitals' own tallies.</summary>
internal sealed class TrialStudy
{
    public const int Folds = 5;

    /// <param name="hidden">The hidden units of the model; 0 for a linear one.</param>
    /// <param name="times">The times of the survival curves; null for a binary outcome.</param>
    public TrialStudy(IReadOnlyList<TrialPatient> patients, int hidden = 0, ImmutableArray<double>? times = null)
    {
        Protocol = Describe(patients[0].Terms.Length, times);
        var order = patients.Index().OrderBy(p => p.Item.Hospital).ThenBy(p => p.Item.IsEvent).Select(p => p.Index).ToList();
        var folds = new int[patients.Count];
        foreach (var (place, row) in order.Index())
            folds[row] = place % Folds;
        Models = [.. Enumerable.Range(0, Folds).Select(fold =>
            new TrialModel([.. patients.Where((_, row) => folds[row] != fold)], hidden, isSurvival: times is not null))];
        Hospitals = Score(patients, row => folds[row]);
    }

    public StudyProtocol Protocol { get; }

    /// <summary>Gets the patients with their out-of-fold scores.</summary>
    public List<TalliedPatients> Hospitals { get; }

    public TallyPlan Tallies => Protocol.Plan.Methods[0].Tally!;

    public EffectPlan Plan => Tallies.Effects;

    private ImmutableArray<TrialModel> Models { get; }

    /// <summary>Scores some patients, each by the model of a fold.</summary>
    public List<TalliedPatients> Score(IReadOnlyList<TrialPatient> patients, Func<int, int> foldOf) =>
    [
        .. from row in patients.Index()
           group row by row.Item.Hospital into own
           let scores = own.Select(row => Models[foldOf(row.Index)].Predict(row.Item.Inputs))
           let isSurvival = Protocol.Task is SurvivalTask
           select new TalliedPatients(new([.. own.Select(row => row.Item.IsEvent ? 1f : 0)],
               [.. scores.Select(score => isSurvival ? score : 1 / (1 + MathF.Exp(-score)))], 1,
               isSurvival ? [.. own.Select(row => (float)row.Item.Time)] : null)
           { Groups = [.. own.Select(row => foldOf(row.Index))] })
           { Analysed = [.. own.Select(row => row.Item.Terms.ToImmutableArray())] },
    ];

    /// <summary>Gets the scores of a hospital as the small regressions read them.</summary>
    public IEnumerable<double> Standardise(TalliedPatients hospital, TallyTotals totals) =>
        new FoldScale("fold-score", Protocol, p => p.Scored.Scores).Standardise(hospital, totals);

    private static StudyProtocol Describe(int terms, ImmutableArray<double>? times)
    {
        ImmutableArray<string> names = [.. Enumerable.Range(1, terms).Select(term => $"term{term}")];
        static Variable Number(string name, double typical, double spread) =>
            new() { Name = name, Type = VariableType.Number, Typical = typical, Spread = spread, KnownAt = KnownAt.Diagnosis };
        return TallyTrial.Binary with
        {
            Dictionary = [.. TallyTrial.Binary.Dictionary, .. names.Select(name => Number(name, 0, 1)),
                Number("time", times?[^1] / 2 ?? 1, times?[^1] / 2 ?? 1)],
            Task = times is null ? TallyTrial.Binary.Task : new SurvivalTask("time", "y"),
            Inputs = new InputSpec { Bags = new BagInput { Dimension = 1 } },
            Analyses = new AnalysesSpec
            {
                Version = AnalysesSpec.NewestVersion,
                Thresholds = times is null ? [0.5] : null,
                AdjustFor = names,
                Subgroups = [new SubgroupSpec { Variable = names[0], Cuts = [0] }],
                Times = times,
            },
        };
    }
}
