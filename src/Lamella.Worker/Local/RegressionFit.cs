namespace Lamella.Worker;

/// <summary>
/// Fits a linear head to convergence on patients in one place, by the steps that a coordinator takes on the sites' gradients: a pooled fit
/// and a federated one end in the same weights.
/// </summary>
public static class RegressionFit
{
    /// <summary>More evaluations than any well-posed fit needs.</summary>
    private const int MaxSteps = 500;

    /// <summary>Largest change of a weight at which a fit has ended; float32 has no finer steps near 1.</summary>
    private const float Tolerance = 1e-7f;

    /// <summary>Fits the model.</summary>
    /// <param name="hospitals">The training patients of each hospital.</param>
    /// <param name="onGradient">Receives minus the gradient of each step, which a site would send.</param>
    /// <param name="towards">The weights to start from, towards which the penalty pulls; null: the initial ones, towards 0.</param>
    /// <returns>The weights, the number of evaluations, and the last mean loss.</returns>
    public static (float[] Weights, int Steps, double Loss) Run(StudyProtocol protocol, LbfgsSpec spec, ModelShape shape,
        IEnumerable<IReadOnlyList<Example>> hospitals, ulong seed, CancellationToken cancellation, Action<float[]>? onGradient = null,
        float[]? towards = null) =>
        Fit(protocol, spec, shape, hospitals, (towards ?? shape.Manifest.InitialWeights(seed), towards, MaxSteps), onGradient,
            cancellation);

    /// <summary>Fits the model with no more steps than the study has rounds.</summary>
    internal static float[] RunRounds(StudyProtocol protocol, LbfgsSpec spec, ModelShape shape,
        IEnumerable<IReadOnlyList<Example>> hospitals) =>
        Fit(protocol, spec, shape, hospitals, (new float[shape.Manifest.TotalCount], null, RunLength.Visits(protocol, spec) + 1), null,
            CancellationToken.None).Weights;

    private static (float[] Weights, int Steps, double Loss) Fit(StudyProtocol protocol, LbfgsSpec spec, ModelShape shape,
        IEnumerable<IReadOnlyList<Example>> hospitals, (float[] First, float[]? Towards, int Steps) course, Action<float[]>? onGradient,
        CancellationToken cancellation)
    {
        var strategy = FederatedStrategies.Create(spec);
        var parts = hospitals.Where(h => h.Count > 0).Select(h => (h.Count, Gradient: new RegressionGradient(shape, protocol.Task,
            protocol.Training.ClassWeights, h))).ToList();
        var patients = parts.Sum(p => p.Count);
        var (weights, towards, steps) = course;
        var state = Enumerable.Range(0, strategy.ServerStateVectors).Select(_ => new float[weights.Length].AsMemory()).ToArray();
        for (var step = 1; ; step++)
        {
            cancellation.ThrowIfCancellationRequested();
            var (loss, delta) = (0.0, new double[weights.Length]);
            foreach (var (count, hospital) in parts)
            {
                var (mean, gradient) = hospital.At(weights, spec.RidgeFor(shape) / patients, towards);
                loss += mean * count / patients;
                for (var i = 0; i < delta.Length; i++)
                    delta[i] -= gradient[i] * count / patients;
            }

            onGradient?.Invoke(Array.ConvertAll(delta, d => (float)d));
            var next = new float[weights.Length];
            strategy.Apply(weights, delta, [], state, next);
            if (step == steps || weights.Zip(next).All(w => Math.Abs(w.First - w.Second) < Tolerance))
                return (weights, step, loss);
            weights = next;
        }
    }
}
