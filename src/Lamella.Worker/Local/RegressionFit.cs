namespace Lamella.Worker;

/// <summary>
/// Fits a linear head to convergence on patients in one place, by the steps that a coordinator takes on the sites' gradients: a pooled fit
/// and a federated one end in the same weights.
/// </summary>
public static class RegressionFit
{
    /// <summary>More evaluations than any well-posed fit needs.</summary>
    private const int MaxSteps = 500;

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
    internal static float[] RunRounds(TrainingMethod method, IEnumerable<IReadOnlyList<Example>> hospitals) =>
        Fit(method.Model, method.Regression!, method.Shape, hospitals,
            (new float[method.Shape.Manifest.TotalCount], null, RunLength.Visits(method.Model, method.Spec) + 1), null, default).Weights;

    private static (float[] Weights, int Steps, double Loss) Fit(StudyProtocol protocol, LbfgsSpec spec, ModelShape shape,
        IEnumerable<IReadOnlyList<Example>> hospitals, (float[] First, float[]? Towards, int Steps) course, Action<float[]>? onGradient,
        CancellationToken cancellation)
    {
        var parts = hospitals.Where(h => h.Count > 0).Select(h => (h.Count, Gradient: new RegressionGradient(shape, protocol.Task,
            protocol.Training.ClassWeights, h))).ToList();
        var (patients, loss) = (parts.Sum(p => p.Count), 0.0);
        var (weights, steps) = new PooledRegression(spec, shape, course.First, course.Steps).Run(MeanGradient, 0, course.Steps, patients);
        return (weights, steps, loss);

        double[] MeanGradient(FitState state, int round)
        {
            cancellation.ThrowIfCancellationRequested();
            var sum = new double[state.Weights.Length];
            loss = 0;
            foreach (var (count, hospital) in parts)
            {
                var (mean, gradient) = hospital.At(state.Weights, spec.RidgeFor(shape) / patients, course.Towards);
                loss += mean * count / patients;
                for (var i = 0; i < sum.Length; i++)
                    sum[i] += gradient[i] * count / patients;
            }

            onGradient?.Invoke(Array.ConvertAll(sum, slope => (float)-slope));
            return sum;
        }
    }
}
