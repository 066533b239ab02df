namespace Lamella.Federation;

/// <summary>Runs a <see cref="PrivateSchedule"/> in rounds. A round's file has its sums one after the other, and then zeros.</summary>
internal sealed class PrivateFit(PrivateTraining method)
    : FitPlan(method.Shape, fits: 1, outcome: null, extra: method.Schedule.StateSize - method.Shape.Manifest.TotalCount, vectors: 1)
{
    /// <summary>Gets the file of some patients for a round.</summary>
    /// <param name="published">The state that the coordinator has published. Any values are safe.</param>
    /// <param name="getNoise">Gets the standard deviation of the noise to add to a sum.</param>
    public double[] Sum(int round, float[] published, IReadOnlyList<FitPatient> patients, Func<FitSum, double> getNoise, RandomStream noise)
    {
        var state = Vectors.Widen(published);
        var file = new double[Size];
        var next = 0;
        foreach (var sum in method.Schedule.Sums.Where(sum => sum.Round == round))
        {
            var deviation = getNoise(sum);
            foreach (var cell in BoundedSum.Add(sum.Cells, patients.Select(sum.Open(state))))
                file[next++] = cell + (deviation * noise.NextGaussian());
        }

        return file;
    }

    /// <summary>Takes all rounds in one place, with the noise of all hospitals from a public seed. It serves trials.</summary>
    /// <inheritdoc cref="RunAlone"/>
    public float[] Try(IReadOnlyList<FitPatient> patients, ulong seed, Action<int, float[], double[]>? observe = null) =>
        RunAlone(patients, round => new RandomStream(seed, method.Name, Purposes.Audit, (ulong)round), observe);

    /// <summary>Takes all rounds in one place, with the noise of all hospitals.</summary>
    /// <param name="openNoise">Opens the draws of a round.</param>
    /// <param name="observe">Receives each round's number, the state that was published for it, and its noisy sums.</param>
    /// <returns>The last state, which begins with the model.</returns>
    public float[] RunAlone(IReadOnlyList<FitPatient> patients, Func<int, RandomStream> openNoise,
        Action<int, float[], double[]>? observe = null)
    {
        var state = Start(seed: 0);
        for (var round = 1; round <= method.Schedule.Rounds; round++)
        {
            var sums = Sum(round, state.Weights, patients, method.GetTotalNoise, openNoise(round));
            observe?.Invoke(round, state.Weights, sums);
            Step(state, sums, round, patients: 0, dropped: []);
        }

        return state.Weights;
    }

    private protected override float[] GetFirstWeights(ulong seed) => new float[Size];

    private protected override bool TryStep(Span<float> current, SummedGradient gradient, Memory<float>[] remembered)
    {
        var state = Vectors.Widen(current);
        var next = 0;
        foreach (var sum in method.Schedule.Sums.Where(sum => sum.Round == gradient.Round))
        {
            sum.Apply(state, new NoisyTotal(gradient.Sums[next..(next + sum.Cells)], method.GetTotalNoise(sum)));
            next += sum.Cells;
        }

        if (gradient.Round == method.Schedule.Rounds)
            method.Schedule.WriteModel(state);
        for (var i = 0; i < state.Length; i++)
            current[i] = (float)state[i];
        return true;
    }
}
