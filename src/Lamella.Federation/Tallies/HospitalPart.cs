namespace Lamella.Federation;

/// <summary>
/// One hospital's part in a stratified metric, which is <c>sum(Numerator) / sum(Weight)</c> over the hospitals.
/// <para>AUC and C-index: Weight = comparable pairs / patients (van Elteren 1960), and Numerator = Weight * the hospital's metric.
/// One patient changes either by at most 1. With several classes, those of each class against the rest are added.</para>
/// <para>R2: Weight = the total sum of squares around the hospital's mean, and Numerator = Weight - the residual sum of squares.
/// The residuals are centred at the hospital's mean residual, so that a model gains nothing by recognising the hospital.</para>
/// </summary>
/// <param name="Influences">For each patient, Weight times the derivative of the hospital's metric by that patient's case weight.</param>
/// <param name="WeightSquares">The sum over patients of the squared contribution to Weight.</param>
internal sealed record HospitalPart(double Numerator, double Weight, double[] Influences, double WeightSquares)
{
    /// <summary>Outcomes with a smaller sum of squares are all equal, but for rounding.</summary>
    private const double MinVariation = 1e-9;

    /// <param name="scale">Scales a numeric outcome.</param>
    public static HospitalPart Of(TaskSpec task, ScoredPatients patients, Func<float, double> scale) => task switch
    {
        BinaryTask => OfAuc(patients, output: 0, positiveClass: 1),
        MulticlassTask => OfEachClass(patients, task.Outputs),
        SurvivalTask => OfConcordanceIndex(patients),
        RegressionTask => OfRSquared(patients, scale, centresResiduals: true),
    };

    /// <summary>Gets the part in an R2 that also counts by how much the model misses the hospital's mean outcome.</summary>
    public static HospitalPart OfUncentredRSquared(ScoredPatients patients, Func<float, double> scale) =>
        OfRSquared(patients, scale, centresResiduals: false);

    /// <summary>Gets the part in the mean figure of several models on the same patients.</summary>
    public static HospitalPart Average(List<HospitalPart> models) => models[0] with
    {
        Numerator = models.Average(model => model.Numerator),
        Influences = [.. models[0].Influences.Select((_, row) => models.Average(model => model.Influences[row]))],
    };

    /// <summary>Gets the paired difference from another model on the same patients, who give both the same weight.</summary>
    public HospitalPart Subtract(HospitalPart other) => this with
    {
        Numerator = Numerator - other.Numerator,
        Influences = [.. Influences.Zip(other.Influences, (own, others) => own - others)],
    };

    /// <summary>
    /// Gets the hospital's part in the variance of the stratified metric, which is the sum of these parts over <c>sum(Weight)^2</c>
    /// (the infinitesimal jackknife).
    /// </summary>
    /// <param name="stratifiedMetric">The metric over all hospitals.</param>
    public double SumSquaredInfluences(double stratifiedMetric)
    {
        if (Weight <= 0)
            return 0;

        // A patient moves the hospital's metric, and also its weight. The second matters as far as the hospital differs from the others.
        var throughMetric = Influences.Sum(influence => influence * influence);
        var ownMetric = Numerator / Weight;
        var throughWeight = WeightSquares * Math.Pow(ownMetric - stratifiedMetric, 2);
        return throughMetric + throughWeight;
    }

    private static HospitalPart WithoutWeight(int patients) => new(Numerator: 0, Weight: 0, new double[patients], WeightSquares: 0);

    private static HospitalPart OfEachClass(ScoredPatients patients, int classes)
    {
        var sum = OfAuc(patients, output: 0, positiveClass: 0);
        for (var output = 1; output < classes; output++)
        {
            var next = OfAuc(patients, output, positiveClass: output);
            double[] influences = [.. sum.Influences.Zip(next.Influences, (first, second) => first + second)];
            sum = new(sum.Numerator + next.Numerator, sum.Weight + next.Weight, influences, sum.WeightSquares + next.WeightSquares);
        }

        return sum;
    }

    public static HospitalPart OfAuc(ScoredPatients patients, int output, int positiveClass)
    {
        var scores = patients.GetScores(output);
        var isPositive = Array.ConvertAll(patients.Outcome, outcome => outcome == positiveClass ? 1f : 0f);
        var auc = RocAuc.Of(scores, isPositive);
        if (auc is null)
            return WithoutWeight(patients.Count);

        double positives = isPositive.Count(value => value == 1);
        var negatives = patients.Count - positives;
        return OfPairs(auc.Value, positives * negatives, RocAuc.Slopes(scores, isPositive));
    }

    public static HospitalPart OfConcordanceIndex(ScoredPatients patients)
    {
        var index = ConcordanceIndex.Of(patients.Time, patients.Outcome, patients.Scores);
        if (index is null)
            return WithoutWeight(patients.Count);

        var derivatives = ConcordanceIndex.Slopes(patients.Time, patients.Outcome, patients.Scores);
        return OfPairs(index.Value, CountComparablePairs(patients), derivatives);
    }

    /// <param name="derivatives">The derivative of the metric by each patient's case weight.</param>
    private static HospitalPart OfPairs(double metric, double pairs, double[] derivatives)
    {
        var patients = derivatives.Length;
        var weight = pairs / patients;
        var influences = Array.ConvertAll(derivatives, derivative => weight * derivative);

        // A patient contributes at most 1 to the weight, so the weight is an upper bound for the sum of the squares.
        return new HospitalPart(weight * metric, weight, influences, WeightSquares: weight);
    }

    /// <summary>Counts Harrell's pairs: a patient with the event, and one who is followed longer or censored at the same time.</summary>
    private static double CountComparablePairs(ScoredPatients patients)
    {
        var pairs = 0.0;
        var followedLonger = 0;
        var rowsByTime = Enumerable.Range(0, patients.Count).GroupBy(row => patients.Time[row]);
        foreach (var tied in rowsByTime.OrderByDescending(rows => rows.Key))
        {
            var events = tied.Count(row => patients.Outcome[row] == 1);
            var censored = tied.Count() - events;
            pairs += (double)events * (followedLonger + censored);
            followedLonger += tied.Count();
        }

        return pairs;
    }

    private static HospitalPart OfRSquared(ScoredPatients patients, Func<float, double> scale, bool centresResiduals)
    {
        double[] outcomes = [.. patients.Outcome.Select(scale)];
        double[] residuals = [.. outcomes.Zip(patients.Scores, (outcome, prediction) => outcome - scale(prediction))];
        var meanOutcome = outcomes.DefaultIfEmpty().Average();
        var centre = centresResiduals ? residuals.DefaultIfEmpty().Average() : 0;
        var squaredDeviations = new double[outcomes.Length];
        var explained = new double[outcomes.Length];
        for (var i = 0; i < outcomes.Length; i++)
        {
            var deviation = outcomes[i] - meanOutcome;
            squaredDeviations[i] = deviation * deviation;
            explained[i] = squaredDeviations[i] - Math.Pow(residuals[i] - centre, 2);
        }

        var totalSquares = squaredDeviations.Sum();
        if (totalSquares < MinVariation)
            return WithoutWeight(outcomes.Length);

        // The derivative of a ratio A / B by patient i's case weight is (a_i - (A / B) b_i) / B.
        var rSquared = explained.Sum() / totalSquares;
        double[] influences = [.. explained.Zip(squaredDeviations, (a, b) => a - (rSquared * b))];
        return new HospitalPart(explained.Sum(), totalSquares, influences, squaredDeviations.Sum(b => b * b));
    }
}
