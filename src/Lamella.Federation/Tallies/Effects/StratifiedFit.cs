namespace Lamella.Federation;

/// <summary>
/// Tallies a small logistic or Cox regression that is stratified by hospital (<see cref="Stratum"/> has the likelihoods). Each round is
/// one step of Newton's method from 0, and everybody derives the coefficients from the totals of the earlier ones.
/// </summary>
/// <param name="terms">The terms, in the order of a patient's values.</param>
/// <param name="listDesignRows">Gets the values of each tested patient; null for a patient who is not part of the fit.</param>
internal sealed class StratifiedFit(string name, StudyProtocol model, ImmutableArray<FitTerm> terms,
    Func<TalliedPatients, TallyTotals, IEnumerable<double[]?>> listDesignRows) : IScoreFit
{
    /// <summary>The events that a term needs, in a draft and at a hospital whose totals have no masks.</summary>
    public const int EventsPerTerm = 10;

    public const int Steps = 5;

    private const int LastStep = Steps - 1;

    /// <summary>A step changes no coefficient by more, since Newton's method can overshoot far from the end.</summary>
    private const double MaxChange = 2;

    /// <summary>A term is withheld if damping hides a larger share of its variance.</summary>
    private const double MaxHidden = 0.1;

    private readonly string patientsName = $"{name}-patients";
    private readonly string sizeName = $"{name}-size";

    public ImmutableArray<FitTerm> Terms => terms;

    public int FirstRound { get; init; } = FoldScale.Rounds;

    /// <summary>Gets which of several classes is the event.</summary>
    public int Output { get; init; }

    /// <summary>Gets whether all terms but the first are only adjusted for.</summary>
    public bool HasNuisanceTerms { get; init; }

    public Estimate? ReadFirst(TallyTotals totals, double varianceFactor) => Read(totals, varianceFactor)[0];

    /// <summary>Lists its tallies. Those of a fit without a score get the same noise for all models, and so leave only once.</summary>
    public IEnumerable<Tally> Declare()
    {
        var hasScore = terms.Any(term => term.IsFromScore);
        return DeclareSteps().Select(tally => tally with { IsAboutModel = hasScore });
    }

    /// <summary>Declares its exact size. The events keep their noise, since the fit may lack a single patient.</summary>
    public Tally DeclareSize() => Tally.OfExactCounts(sizeName, FirstRound, cells: 1,
        "1 in each small regression that includes the patient",
        (patients, earlier) => [listDesignRows(patients, earlier).Count(row => row is not null)]);

    public int ReadSize(TallyTotals totals) => (int)totals[sizeName][0];

    /// <summary>Reads the patients of the fit and their events, with noise.</summary>
    public (double Patients, double Events) Count(TallyTotals totals) => (totals[patientsName].Sum(), totals[patientsName][1]);

    /// <summary>Gets whether so few patients stand behind the fit that nothing about them is shown.</summary>
    public bool IsSmall(TallyTotals totals)
    {
        // Only sums with noise have left a hospital.
        if (totals.CountNoise == 0)
            return false;


        var (patients, events) = Count(totals);
        return patients < Tally.MinGroup || CountRarerOutcome(patients, events) < Math.Max(1, model.Reporting.MinimumCell);
    }

    /// <summary>
    /// Reads each term's coefficient, which is the logarithm of its odds or hazard ratio. It is null if the steps have not converged, or
    /// the term would be mostly noise. A code without events thus loses its own ratio, and the other terms are still adjusted for it.
    /// </summary>
    /// <param name="varianceFactor">The factor on the sampling variance of a term that follows from the score.</param>
    public ImmutableArray<Estimate?> Read(TallyTotals totals, double varianceFactor)
    {
        var estimates = new Estimate?[terms.Length];
        if (IsSmall(totals) || !HasConverged(totals))
            return [.. estimates];

        var damping = GetDamping(ReadWholeStep(totals, damping: 0), totals.SumNoise);
        var whole = ReadWholeStep(totals, damping);

        // V = inverse(I + damping), where the damping is added to the diagonal of the information I.
        var covariance = whole.Invert();
        if (covariance is null)
            return [.. estimates];

        foreach (var (j, coefficient) in whole.Solve(covariance).Index())
        {
            // To the first order, inverse(I) = V + damping V^2. So damping hides this much of the variance.
            var diagonalOfSquare = covariance[j].Sum(value => value * value);
            var hiddenVariance = damping * diagonalOfSquare;
            if (hiddenVariance > MaxHidden * covariance[j][j])
                continue;

            // Noise of variance s^2 on the gradient U gives the step V U the covariance s^2 V^2.
            var noiseVariance = totals.SumNoise * totals.SumNoise * diagonalOfSquare;
            estimates[j] = new Estimate(coefficient, covariance[j][j] + hiddenVariance, noiseVariance)
            {
                VarianceFactor = terms[j].IsFromScore ? varianceFactor : 1,
            };
        }

        return [.. estimates];
    }

    /// <summary>
    /// Reads the chi-squared statistic of Rao's score test that no term has an effect; null if it would be mostly noise. For groups in a
    /// Cox regression it is the stratified log-rank test. It is <c>U' inverse(varianceFactor I + s^2) U</c>, with the gradient U and the
    /// information I at 0, and the variance s^2 of the noise on the diagonal.
    /// </summary>
    /// <param name="testedTerms">How many of the first terms are tested; null for all.</param>
    public double? ReadScoreTest(TallyTotals totals, double varianceFactor, int? testedTerms = null)
    {
        var atZero = ReadStep(totals, 0).Take(testedTerms ?? terms.Length);
        if (testedTerms == 0 || IsSmall(totals) || GetDamping(atZero, totals.SumNoise) > 0)
            return null;

        var inverse = atZero.Invert(Math.Pow(totals.SumNoise, 2) / varianceFactor);
        if (inverse is null)
            return null;
        return NewtonStep.Dot(atZero.Solve(inverse), atZero.Gradient) / varianceFactor;
    }

    /// <summary>Gets the coefficients after a step.</summary>
    public static double[] TakeStep(double[] coefficients, NewtonStep step)
    {
        var inverse = step.Invert(GetDamping(step, Tally.SumNoise));
        if (inverse is null)
            return coefficients;

        var changes = step.Solve(inverse);
        var stepLength = MaxChange / Math.Max(MaxChange, changes.Max(Math.Abs));
        return [.. coefficients.Zip(changes, (coefficient, change) => coefficient + (stepLength * change))];
    }

    /// <summary>Gets what to add to the information so that a term that is mostly noise disturbs no other; 0 without one.</summary>
    private static double GetDamping(NewtonStep step, double noise)
    {
        // A matrix stays positive definite after subtracting a number from its diagonal if all eigenvalues are above that number.
        var minEigenvalue = Tally.MinSignal * noise;
        var hasEnoughInformation = step.Invert(-minEigenvalue) is not null;
        return hasEnoughInformation ? 0 : minEigenvalue;
    }

    private IEnumerable<Tally> DeclareSteps()
    {
        yield return Tally.OfCounts(patientsName, FirstRound, cells: 2,
            "1 at the outcome, in each small regression that includes the patient", CountOutcomes);
        foreach (var step in Enumerable.Range(0, Steps))
        {
            yield return Tally.OfSums(NameOf(step), FirstRound + step, NewtonStep.CountCells(terms.Length),
                $"a share in the gradient and the information of each such regression, in {Steps} steps",
                (patients, earlier) => SumDerivatives(patients, earlier, step));
        }
    }

    private double[] CountOutcomes(TalliedPatients patients, TallyTotals earlier)
    {
        var rows = ReadRows(patients, earlier);
        return [rows.Count(row => !row.IsEvent), rows.Count(row => row.IsEvent)];
    }

    private double[] SumDerivatives(TalliedPatients patients, TallyTotals earlier, int step) =>
        Derive(ReadRows(patients, earlier), GetCoefficients(earlier, step));

    private double[] Derive(List<FitRow> rows, double[] coefficients)
    {
        var stratum = new Stratum(rows, coefficients);
        return model.Task is SurvivalTask ? stratum.DeriveCox() : stratum.DeriveLogistic();
    }

    /// <summary>Fits patients at hand until the steps have converged.</summary>
    /// <inheritdoc cref="Read"/>
    public ImmutableArray<Estimate?> Fit(TalliedPatients patients, TallyTotals totals, double varianceFactor)
    {
        var strata = patients.ListStrata().Select(stratum => ReadRows(stratum, totals)).ToList();
        double[] DeriveAll(double[] coefficients) => strata.Select(rows => Derive(rows, coefficients)).Aggregate(Vectors.Add);
        var estimates = LocalFit.Run(terms.Length, DeriveAll);
        return [.. estimates.Zip(terms, Widen)];

        Estimate? Widen(Estimate? estimate, FitTerm term) =>
            estimate is not null && term.IsFromScore ? estimate with { VarianceFactor = varianceFactor } : estimate;
    }

    /// <summary>Gets the last step as one from 0, so that its solution is the fit.</summary>
    private NewtonStep ReadWholeStep(TallyTotals totals, double damping) =>
        ReadStep(totals, LastStep).Damp(damping).StartAtZero(GetCoefficients(totals, LastStep));

    /// <summary>Gets whether the last step changes each coefficient by less than its standard error.</summary>
    private bool HasConverged(TallyTotals totals)
    {
        var last = ReadStep(totals, LastStep);
        var covariance = last.Invert(GetDamping(last, totals.SumNoise));
        if (covariance is null)
            return false;

        var changes = last.Solve(covariance);
        var reportedTerms = HasNuisanceTerms ? 1 : terms.Length;
        return Enumerable.Range(0, reportedTerms).All(j => changes[j] * changes[j] < covariance[j][j]);
    }

    private string NameOf(int step) => $"{name}-step-{step + 1}";

    private NewtonStep ReadStep(TallyTotals totals, int step)
    {
        var summed = new NewtonStep(totals[NameOf(step)], terms.Length);
        return HasNuisanceTerms ? summed.DampNuisanceTerms() : summed;
    }

    private double[] GetCoefficients(TallyTotals totals, int finishedSteps)
    {
        var coefficients = new double[terms.Length];
        for (var step = 0; step < finishedSteps; step++)
            coefficients = TakeStep(coefficients, ReadStep(totals, step));
        return coefficients;
    }

    private double CountRarerOutcome(double patients, double events) =>
        model.Task is SurvivalTask ? events : Math.Min(events, patients - events);

    /// <summary>Lists the patients of the fit.</summary>
    public List<FitRow> ReadRows(TalliedPatients patients, TallyTotals earlier)
    {
        var rows = new List<FitRow>();
        foreach (var (i, values) in listDesignRows(patients, earlier).Index())
        {
            if (values is not null)
                rows.Add(new FitRow(values, patients.HasEvent(i, Output), patients.Scored.Time.ElementAtOrDefault(i)));
        }

        // Without masks, the derivatives of a fit with few events would reveal its patients.
        var rarer = CountRarerOutcome(rows.Count, rows.Count(row => row.IsEvent));
        if (patients.IsAlone && rarer < EventsPerTerm * terms.Length)
            return [];
        return rows;
    }
}

/// <summary>A term of a small regression.</summary>
/// <param name="Variable">Its clinical variable; null if it follows from the model's score.</param>
/// <param name="Level">The code or group that is compared with the first; 0 for a number.</param>
internal sealed record FitTerm(Variable? Variable, int Level = 0)
{
    /// <summary>Gets the term of a standardised score.</summary>
    public static FitTerm Score { get; } = new(Variable: null);

    public bool IsFromScore => Variable is null;
}
