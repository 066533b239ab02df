namespace Lamella.Federation;

/// <summary>
/// Tallies a small logistic or Cox regression that is stratified by hospital. Each round is one step of Newton's method, and everybody
/// derives the coefficients from the totals of the earlier ones.
/// </summary>
/// <param name="terms">The terms, in the order of a patient's values.</param>
/// <param name="read">Gets the values of each tested patient; null for a patient who is not part of the fit.</param>
internal sealed class StratifiedFit(
    string name, StudyProtocol model, ImmutableArray<FitTerm> terms, Func<TalliedPatients, TallyTotals, IEnumerable<double[]?>> read)
{
    /// <summary>The events that a term needs, in a draft and at a hospital whose totals have no masks.</summary>
    public const int EventsPerTerm = 10;

    public const int Steps = 5;

    /// <summary>A step changes no coefficient by more, since Newton's method can overshoot far from the end.</summary>
    private const double MaxChange = 2;

    /// <summary>A term is withheld if damping hides a larger share of its variance.</summary>
    private const double MaxHidden = 0.1;

    public ImmutableArray<FitTerm> Terms => terms;

    /// <summary>Lists its tallies. Those of a fit without a score get the same noise for all models, and so leave only once.</summary>
    public IEnumerable<Tally> Declare() =>
        DeclareSteps().Select(tally => tally with { IsAboutModel = terms.Any(term => term.Variable is null) });

    /// <summary>Reads the patients of the fit and their events, with noise.</summary>
    public (double Patients, double Events) Count(TallyTotals totals) => (totals[$"{name}-patients"].Sum(), totals[$"{name}-patients"][1]);

    /// <summary>Gets whether so few patients stand behind the fit that nothing about them is shown.</summary>
    public bool IsSmall(TallyTotals totals) => Count(totals) is var (patients, events) && (patients < Tally.MinGroup
        || CountRarer(patients, events) < Math.Max(1, model.Reporting.MinimumCell));

    /// <summary>
    /// Reads the logarithm of each term's ratio; null if the steps have not come to an end, or the term would be mostly noise. A code
    /// without events thus loses its own ratio, and the other terms are still adjusted for it.
    /// </summary>
    /// <param name="overlap">The factor on the variance of a term that is a score.</param>
    public ImmutableArray<Estimate?> Read(TallyTotals totals, double overlap)
    {
        var parts = totals.Parts.Where(part => !IsSmall(part)).ToList();
        NewtonStep Join(double added) => NewtonStep.Join(
            parts.ConvertAll(part => (ReadStep(part, Steps - 1).Damp(added / parts.Count), GetCoefficients(part, Steps - 1))));
        if (parts.Count == 0 || IsSmall(totals) || !parts.TrueForAll(HasConverged))
            return [.. new Estimate?[terms.Length]];
        var damping = GetDamping(Join(0), totals.SumNoise);
        var last = Join(damping);
        if (last.Invert() is not { } inverse)
            return [.. new Estimate?[terms.Length]];
        return [.. last.Solve(inverse).Select((value, j) =>
        {
            var squares = inverse[j].Sum(x => x * x);
            var (hidden, noise) = (damping * squares, totals.SumNoise * totals.SumNoise * squares);
            return hidden > MaxHidden * inverse[j][j] ? null
                : new Estimate(value, inverse[j][j] + hidden, noise) { Overlap = terms[j].Variable is null ? overlap : 1 };
        })];
    }

    /// <summary>
    /// Reads the statistic of the score test that no term has an effect; for groups in a Cox regression it is the log-rank test.
    /// </summary>
    public double? ReadScoreTest(TallyTotals totals, double overlap) =>
        ReadStep(totals, 0) is var first && !IsSmall(totals) && GetDamping(first, totals.SumNoise) == 0
            && first.Invert(Math.Pow(totals.SumNoise, 2) / overlap) is { } inverse
            ? first.Solve(inverse).Zip(first.Gradient, (a, b) => a * b).Sum() / overlap : null;

    /// <summary>Gets the coefficients after a step.</summary>
    public static double[] TakeStep(double[] coefficients, NewtonStep step)
    {
        var change = step.Invert(GetDamping(step, Tally.SumNoise)) is { } inverse ? step.Solve(inverse) : new double[coefficients.Length];
        var share = MaxChange / Math.Max(MaxChange, change.Max(Math.Abs));
        return [.. coefficients.Zip(change, (b, d) => b + (share * d))];
    }

    /// <summary>Gets what to add to the information so that a term that is mostly noise disturbs no other; 0 without one.</summary>
    private static double GetDamping(NewtonStep step, double noise) =>
        step.Invert(-Tally.MinSignal * noise) is null ? Tally.MinSignal * noise : 0;

    private IEnumerable<Tally> DeclareSteps() =>
    [
        new($"{name}-patients", FoldScale.Rounds, 2, Tally.CountNoise,
            "1 at the outcome, in each small regression that includes the patient",
            (p, totals) => ReadRows(p, totals) is var rows ? [rows.Count(row => !row.IsEvent), rows.Count(row => row.IsEvent)] : []),
        .. Enumerable.Range(0, Steps).Select(step => new Tally(NameOf(step), FoldScale.Rounds + step, Stratum.CountCells(terms.Length),
            Tally.SumNoise, $"a share in the gradient and the information of each such regression, in {Steps} steps", (p, totals) =>
                new Stratum(ReadRows(p, totals), GetCoefficients(totals, step)) is var stratum && model.Task is SurvivalTask
                    ? stratum.DeriveCox() : stratum.DeriveLogistic())),
    ];

    private bool HasConverged(TallyTotals totals) => ReadStep(totals, Steps - 1) is var last
        && last.Invert(GetDamping(last, totals.SumNoise)) is { } inverse
        && last.Solve(inverse).Index().All(step => step.Item * step.Item < inverse[step.Index][step.Index]);

    private string NameOf(int step) => $"{name}-step-{step + 1}";

    private NewtonStep ReadStep(TallyTotals totals, int step) => new(totals[NameOf(step)], terms.Length);

    private double[] GetCoefficients(TallyTotals totals, int steps) =>
        Enumerable.Range(0, steps).Select(i => ReadStep(totals, i)).Aggregate(new double[terms.Length], TakeStep);

    private double CountRarer(double patients, double events) => model.Task is SurvivalTask ? events : Math.Min(events, patients - events);

    private List<FitRow> ReadRows(TalliedPatients patients, TallyTotals totals) => ReadAllRows(patients, totals) is var rows
        && (!patients.IsAlone || CountRarer(rows.Count, rows.Count(row => row.IsEvent)) >= EventsPerTerm * terms.Length) ? rows : [];

    private List<FitRow> ReadAllRows(TalliedPatients patients, TallyTotals totals) =>
    [
        .. from row in read(patients, totals).Index()
           where row.Item is not null
           select new FitRow(row.Item, patients.Scored.Outcome[row.Index] == 1, patients.Scored.Time.ElementAtOrDefault(row.Index)),
    ];
}

/// <summary>A term of a small regression.</summary>
/// <param name="Variable">Its clinical variable; null if it follows from the model's score.</param>
/// <param name="Level">The code or group that is compared with the first; 0 for a number.</param>
internal sealed record FitTerm(Variable? Variable, int Level = 0);
