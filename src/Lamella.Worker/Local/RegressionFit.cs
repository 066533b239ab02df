namespace Lamella.Worker;

/// <summary>
/// Fits a linear head to convergence on patients in one place, by the steps that a coordinator takes on the sites' gradients: a pooled fit
/// and a federated one end in the same weights.
/// </summary>
internal static class RegressionFit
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

    /// <summary>Fits the members of a regression that chooses its penalties, as the hospitals do together, but without noise.</summary>
    internal static (float[] Weights, int Steps) Choose(TrainingMethod method, IEnumerable<IReadOnlyList<Example>> hospitals,
        CancellationToken cancellation)
    {
        var (model, fits, all) = (method.Model, new ChosenRegression(method, noise: 0), hospitals.Where(h => h.Count > 0).ToList());

        // Only Cox's loss has a baseline for each hospital.
        var sources = (model.Task is SurvivalTask { Loss: not CoxLoss.Exponential } ? all : [[.. all.SelectMany(h => h)]]).ConvertAll(h =>
            new RegressionGradient(method.Shape, model.Task, model.Training.ClassWeights, h)
                .Nested(fits, method.RidgeChoice!, h, _ => 1));
        return fits.Run((state, round) =>
        {
            cancellation.ThrowIfCancellationRequested();
            return sources.Select(source => source(state, round)).Aggregate((sum, next) => [.. sum.Zip(next, (a, b) => a + b)]);
        }, 0, MaxSteps, all.Sum(h => h.Count));
    }

    /// <summary>Fits the <see cref="AveragedRegression"/> of a network on its patients, whose statistics also scale it.</summary>
    internal static float[] FitAveraged(StudyProtocol network, IReadOnlyList<SiteExamples> hospitals, CancellationToken cancellation)
    {
        var method = AveragedRegression.Describe(network).Plan.Methods[0];
        var rows = AllCores.Select([.. hospitals.SelectMany(h => h.Train)], patient => GetStatistics(patient).GetRow());
        var width = method.Shape.Input.Width;
        var (sums, squares) = (new double[width], new double[width]);
        foreach (var row in rows)
            ColumnArithmetic.AddMoments(row.Span, 1, sums, squares);

        var totals = new ColumnSums([.. Enumerable.Repeat((long)rows.Count, width)], [.. sums], [.. squares]);
        var scale = Standardiser.FromSums([totals]);
        var scaled = hospitals.Select(h => h.Train.Select(p => p with { Bag = new PatientBag(GetStatistics(p), scale) }).ToList());
        var weights = method.ChoosesRidge ? Choose(method, scaled, cancellation).Weights
            : Run(method.Model, method.Regression!, method.Shape, scaled, seed: 0, cancellation).Weights;
        return AveragedRegression.Unscale(method.Shape, weights, scale);

        static PooledBag GetStatistics(Example patient) => ((PatientBag)patient.Bag!).Statistics;
    }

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
