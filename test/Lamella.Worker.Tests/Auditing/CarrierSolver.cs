namespace Lamella.Worker.Tests;

/// <summary>
/// Solves the rows and secret weights of the few carriers of a code from that code's entry in summed gradients, by Levenberg-Marquardt.
/// </summary>
/// <param name="outcomes">The outcome of each carrier.</param>
/// <param name="deviation">The noise that the attacker expects on an entry.</param>
internal sealed class CarrierSolver(int numbers, float[] outcomes, IReadOnlyList<CarrierSolver.Entry> entries, double deviation)
{
    private const int Steps = 150;

    /// <summary>The variance of a secret weight is a twelfth, that of a number 1.</summary>
    private const double WeightPrecision = 12;

    private int Size => outcomes.Length * (numbers + 1);

    /// <summary>Gets each carrier's numbers, followed by her weight less 1.</summary>
    public double[][] Solve()
    {
        var (guess, damping) = (new double[Size], 1.0);
        var current = Linearise(guess);
        for (var step = 0; step < Steps; step++)
        {
            double[] next = [.. guess.Zip(Eliminate(current.Equations, damping), (value, change) => value + change)];
            var tried = Linearise(next);
            (guess, current, damping) = tried.Cost < current.Cost ? (next, tried, damping / 3) : (guess, current, damping * 4);
        }

        return [.. guess.Chunk(numbers + 1)];
    }

    private static double[] Eliminate(double[][] equations, double damping)
    {
        var rows = equations.Select((row, i) => row.Select((value, j) => i == j ? value + damping : value).ToArray()).ToArray();
        for (var pivot = 0; pivot < rows.Length; pivot++)
        {
            foreach (var row in rows.Where((_, i) => i != pivot))
                AddMultiple(-row[pivot] / rows[pivot][pivot], rows[pivot], row);
        }

        return [.. rows.Select((row, i) => row[^1] / row[i])];
    }

    private static void AddMultiple(double factor, double[] values, double[] sum) =>
        System.Numerics.Tensors.TensorPrimitives.MultiplyAdd<double>(values, factor, sum, sum);

    /// <summary>Gets the normal equations, with their right side as last column, and the squared error with the prior's.</summary>
    private (double[][] Equations, double Cost) Linearise(double[] guess)
    {
        var (equations, cost) = (Enumerable.Range(0, Size).Select(_ => new double[Size + 1]).ToArray(), 0.0);
        for (var i = 0; i < Size; i++)
        {
            var precision = deviation * deviation * (i % (numbers + 1) == numbers ? WeightPrecision : 1);
            (equations[i][i], equations[i][Size], cost) = (precision, -precision * guess[i], cost + (precision * guess[i] * guess[i]));
        }

        foreach (var slopes in entries.Select(entry => Differentiate(entry, guess)))
        {
            cost += slopes[Size] * slopes[Size];
            for (var i = 0; i < Size; i++)
                AddMultiple(slopes[i], slopes, equations[i]);
        }

        return (equations, cost);
    }

    /// <summary>Gets the derivative of an entry by each unknown, followed by what the guess leaves of the entry.</summary>
    private double[] Differentiate(Entry entry, double[] guess)
    {
        double[] slopes = [.. new double[Size], entry.Sum];
        foreach (var carrier in entry.Carriers)
        {
            var (at, logit) = (carrier * (numbers + 1), (double)entry.Model[numbers] + entry.Model[numbers + 1]);
            for (var c = 0; c < numbers; c++)
                logit += entry.Model[c] * guess[at + c];
            var (probability, weight) = (1 / (1 + Math.Exp(-logit)), 1 + guess[at + numbers]);
            for (var c = 0; c < numbers; c++)
                slopes[at + c] = weight * probability * (1 - probability) * entry.Model[c];
            slopes[at + numbers] = probability - outcomes[carrier];
            slopes[Size] -= weight * slopes[at + numbers];
        }

        return slopes;
    }

    /// <summary>The code's entry in the gradient of one fit and round.</summary>
    /// <param name="Model">The weights of the numbers, that of the code, and the bias.</param>
    /// <param name="Carriers">The carriers who are in the fit.</param>
    internal sealed record Entry(float[] Model, int[] Carriers, double Sum);
}
