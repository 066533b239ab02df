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
        var stream = new RandomStream(1, "", Purposes.Synthetic, 0);
        var aucs = new List<double>();
        for (var repeat = 0; repeat < Repeats; repeat++)
        {
            var order = Enumerable.Range(0, labels.Length).OrderBy(_ => stream.NextInt(int.MaxValue)).ToArray();
            foreach (var test in order.Chunk((order.Length + Folds - 1) / Folds))
            {
                var training = order.Except(test).ToArray();
                var inputs = Standardise(features, training);
                var weights = Fit(inputs, labels, training);
                var scores = Array.ConvertAll(test, i => TensorPrimitives.Dot(weights, inputs[i]));
                aucs.Add(RocAuc.Of(scores, Array.ConvertAll(test, i => labels[i]))!.Value);
            }
        }

        return aucs.Average();
    }

    /// <summary>Scales each feature by the training tiles, and appends a 1 for the intercept.</summary>
    private static List<float[]> Standardise(List<float[]> features, int[] training)
    {
        var inputs = features.ConvertAll(row => row.Append(1).ToArray());
        for (var column = 0; column < features[0].Length; column++)
        {
            var values = Array.ConvertAll(training, i => features[i][column]);
            var mean = values.Average();
            var deviation = MathF.Sqrt(values.Average(value => (value - mean) * (value - mean)));
            foreach (var row in inputs)
                row[column] = (row[column] - mean) / deviation;
        }

        return inputs;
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
