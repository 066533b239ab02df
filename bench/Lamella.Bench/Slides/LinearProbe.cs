using System.Numerics.Tensors;

namespace Lamella.Bench;

/// <summary>Judges features by a ridge logistic regression on their standardised values.</summary>
internal static class LinearProbe
{
    private const int Repeats = 3, Folds = 5, Steps = 400;

    /// <summary>The factor of |w|^2 / 2 beside the summed loss, which is 1 / C in scikit-learn.</summary>
    private const float Penalty = 100;

    private const float Momentum = 0.94f;

    /// <summary>Gets the mean AUC of repeated cross-validation. The folds depend only on the number of tiles.</summary>
    public static double CrossValidate(List<float[]> features, float[] labels)
    {
        var aucs = new List<double>();
        foreach (var (training, test) in Split(labels.Length))
        {
            var model = Train(features, labels, training);
            aucs.Add(RocAuc.Of(Array.ConvertAll(test, i => model(features[i])), Array.ConvertAll(test, i => labels[i]))!.Value);
        }

        return aucs.Average();
    }

    /// <summary>Lists the folds of repeated cross-validation.</summary>
    public static IEnumerable<(int[] Training, int[] Test)> Split(int count)
    {
        var stream = new RandomStream(1, "", Purposes.Synthetic, 0);
        for (var repeat = 0; repeat < Repeats; repeat++)
        {
            var order = Enumerable.Range(0, count).OrderBy(_ => stream.NextInt(int.MaxValue)).ToArray();
            foreach (var test in order.Chunk((order.Length + Folds - 1) / Folds))
                yield return ([.. order.Except(test)], test);
        }
    }

    /// <summary>Trains on some rows.</summary>
    /// <returns>What gives the log odds of a row.</returns>
    public static Func<float[], float> Train(List<float[]> features, float[] labels, int[] training)
    {
        var standardise = FitScale(features, training);
        var weights = Fit(features.ConvertAll(row => standardise(row)), labels, training);
        return row => TensorPrimitives.Dot(weights, standardise(row));
    }

    /// <summary>Scales each feature by the training tiles, and appends a 1 for the intercept.</summary>
    private static Func<float[], float[]> FitScale(List<float[]> features, int[] training)
    {
        var columns = features[0].Select((_, column) => Array.ConvertAll(training, i => features[i][column])).ToList();
        var means = columns.ConvertAll(values => values.Average());
        var deviations = columns.Zip(means, (values, mean) => MathF.Sqrt(values.Average(value => MathF.Pow(value - mean, 2)))).ToList();
        return row => [.. row.Select((value, column) => (value - means[column]) / deviations[column]), 1];
    }

    /// <summary>Minimises the penalised loss by gradient descent with momentum.</summary>
    private static float[] Fit(List<float[]> inputs, float[] labels, int[] training)
    {
        var weights = new float[inputs[0].Length];
        var velocity = new float[weights.Length];

        // With n standardised rows of d values, the loss has a curvature of at most n d / 4.
        var rate = 1 / ((training.Length * weights.Length / 4f) + Penalty);
        for (var step = 0; step < Steps; step++)
        {
            TensorPrimitives.Multiply(velocity, Momentum, velocity);
            for (var column = 0; column < weights.Length - 1; column++)
                velocity[column] += Penalty * weights[column];
            foreach (var i in training)
            {
                var probability = 1 / (1 + MathF.Exp(-TensorPrimitives.Dot(weights, inputs[i])));
                TensorPrimitives.MultiplyAdd(inputs[i], probability - labels[i], velocity, velocity);
            }

            TensorPrimitives.MultiplyAdd(velocity, -rate, weights, weights);
        }

        return weights;
    }
}
