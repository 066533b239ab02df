namespace Lamella.Bench;

/// <summary>
/// A multinomial ridge regression that shares no code with the product. It minimises the mean log loss plus penalty / 2 times the
/// squared weights, on standardised inputs.
/// </summary>
internal sealed class PlainRidge
{
    private const int Folds = 5;

    private static readonly double[] Penalties = [0.01, 0.03, 0.1, 0.3, 1];

    private readonly double[] means;
    private readonly double[] deviations;

    /// <summary>The logarithm of each class's size, towards which the intercepts shrink.</summary>
    private readonly double[] offsets;

    /// <summary>For each class, the weight of each input and then the intercept.</summary>
    private readonly double[][] weights;

    public PlainRidge(IReadOnlyList<Sample> samples, int classes, double penalty)
    {
        var columns = Enumerable.Range(0, samples[0].Inputs.Length)
            .Select(i => samples.Select(sample => sample.Inputs[i]).Where(double.IsFinite).ToList()).ToList();
        means = [.. columns.Select(column => column.Average())];
        deviations = [.. columns.Zip(means, (column, mean) => Math.Sqrt(column.Average(value => Math.Pow(value - mean, 2))))];
        offsets = [.. Enumerable.Range(0, classes).Select(outcome => Math.Log(samples.Count(sample => sample.Outcome == outcome)))];
        weights = CreateZeros();
        Minimise([.. samples.Select(sample => sample with { Inputs = Standardise(sample.Inputs) })], penalty);
    }

    /// <summary>Fits the regression whose penalty has the least cross-validated log loss on the given patients.</summary>
    public static PlainRidge Tune(IReadOnlyList<Sample> samples, int classes)
    {
        var best = Penalties.MinBy(penalty => Enumerable.Range(0, Folds).Sum(fold => GetLoss(penalty, fold)));
        return new PlainRidge(samples, classes, best);

        double GetLoss(double penalty, int fold)
        {
            var model = new PlainRidge([.. samples.Where((_, i) => i % Folds != fold)], classes, penalty);
            return samples.Where((_, i) => i % Folds == fold).Sum(sample => -Math.Log(model.Predict(sample.Inputs)[sample.Outcome]));
        }
    }

    /// <summary>Gets the probability of each class.</summary>
    public double[] Predict(double[] inputs) => GetSoftmax(Standardise(inputs));

    private double[][] CreateZeros() => Array.ConvertAll(offsets, _ => new double[means.Length + 1]);

    /// <summary>Missing values and constant columns become 0. A last 1 carries the intercept.</summary>
    private double[] Standardise(double[] inputs)
    {
        var scaled = inputs.Select((value, i) => (value - means[i]) / deviations[i]);
        return [.. scaled.Select(value => double.IsFinite(value) ? value : 0), 1];
    }

    private double[] GetSoftmax(double[] row)
    {
        var odds = new double[weights.Length];
        foreach (var (outcome, ofClass) in weights.Index())
        {
            var logit = offsets[outcome];
            for (var i = 0; i < row.Length; i++)
                logit += ofClass[i] * row[i];
            odds[outcome] = Math.Exp(logit);
        }

        var sum = odds.Sum();
        return Array.ConvertAll(odds, value => value / sum);
    }

    /// <summary>Descends with Nesterov's momentum, which divides the excess loss by e in every sqrt(curvature / penalty) steps.</summary>
    private void Minimise(List<Sample> rows, double penalty)
    {
        const int Divisions = 10;

        // Each column has a mean square of at most 1, and the softmax has a curvature of at most 1/2.
        var curvature = (weights[0].Length / 2.0) + penalty;
        var period = Math.Sqrt(curvature / penalty);
        var momentum = (period - 1) / (period + 1);
        var previous = CreateZeros();
        for (var step = 0; step < Divisions * period; step++)
        {
            var gradient = GetGradient(rows);
            foreach (var (outcome, ofClass) in weights.Index())
            {
                for (var i = 0; i < ofClass.Length; i++)
                {
                    var next = ofClass[i] - ((gradient[outcome][i] + (penalty * ofClass[i])) / curvature);
                    ofClass[i] = next + (momentum * (next - previous[outcome][i]));
                    previous[outcome][i] = next;
                }
            }
        }
    }

    private double[][] GetGradient(List<Sample> rows)
    {
        var gradient = CreateZeros();
        foreach (var (inputs, truth) in rows)
        {
            var errors = GetSoftmax(inputs);
            errors[truth] -= 1;
            foreach (var (outcome, ofClass) in gradient.Index())
            {
                var share = errors[outcome] / rows.Count;
                for (var i = 0; i < inputs.Length; i++)
                    ofClass[i] += share * inputs[i];
            }
        }

        return gradient;
    }

    /// <param name="Inputs">NaN for a missing value.</param>
    /// <param name="Outcome">The number of the class.</param>
    internal sealed record Sample(double[] Inputs, int Outcome);
}
