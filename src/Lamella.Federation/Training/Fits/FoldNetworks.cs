namespace Lamella.Federation;

/// <summary>
/// Averages the hospitals' local steps for the networks of all folds at once. Each fold stops by validation patients among its own
/// training patients, and its best network becomes a member of the model. Adam's second moments are averaged too: scaled by each
/// hospital's own, the steps of unequal hospitals do not add up to a step for all (Chen, Li and Li 2020).
/// Each fold has its own control variates for SCAFFOLD, since shared ones would carry its test patients into its training.
/// </summary>
internal sealed class FoldNetworks(TrainingMethod method)
    : FitPlan(method, Counts + CountMoments(method) + CountControls(method), 1)
{
    /// <summary>
    /// After a fold's change of weights come the hospital's weight in the mean, its validation loss and its validation patients. The roots
    /// of the second moments and the control variate follow. Changes, roots and controls are multiplied by the hospital's weight.
    /// </summary>
    private const int Counts = 3, Trained = 0, Loss = 1, Validated = 2;

    /// <summary>After a fold's best weights, its memory has their loss and the round that judged them.</summary>
    private const int BestLoss = 0, BestRound = 1;

    private readonly ParameterManifest manifest = method.Shape.Manifest;
    private readonly EarlyStopping? stopping = method.Model.Training.EarlyStopping;
    private readonly IFederatedStrategy strategy = method.Strategy;
    private readonly double serverRate = method.ServerLearningRate;
    private readonly int moments = CountMoments(method);
    private readonly int controls = CountControls(method);

    /// <summary>The unit of summed losses and controls, since squared errors of a large number would not fit into a masked sum.</summary>
    private readonly double lossUnit = Math.Pow(method.Model.Model.OutcomeScale?.Spread ?? 1, 2);

    /// <summary>Gets a hospital's part of the sums of one fold.</summary>
    /// <param name="loss">The mean loss of the round's first weights on the validation patients.</param>
    public float[] Encode(ReadOnlySpan<float> before, LocalResult after, double loss, int validated)
    {
        var weight = after.Patients == 0 ? 0 : (float)strategy.Weigh(after.Patients);
        var sums = new float[Size];
        for (var i = 0; i < before.Length; i++)
            sums[i] = weight * (after.Weights[i] - before[i]);

        var counts = sums.AsSpan(before.Length);
        counts[Trained] = weight;
        counts[Loss] = (float)(loss / lossUnit * validated);
        counts[Validated] = validated;
        for (var i = 0; i < Math.Min(moments, after.Moments.Length); i++)
            counts[Counts + i] = weight * MathF.Sqrt(after.Moments[i]);
        for (var i = 0; i < controls; i++)
            counts[Counts + moments + i] = (float)(weight * after.Control[i] / lossUnit);
        return sums;
    }

    /// <summary>Gets the second moments with which all hospitals continue a fold; null if each keeps its own.</summary>
    public float[]? GetMoments(FitState state, int fold)
    {
        if (moments == 0)
            return null;
        var start = (fold * Size) + manifest.TotalCount + Counts;
        return Array.ConvertAll(state.Weights[start..(start + moments)], root => root * root);
    }

    /// <summary>Gets the mean of the hospitals' control variates of a fold; empty if the strategy has none.</summary>
    public float[] GetControl(FitState state, int fold)
    {
        var end = (fold + 1) * Size;
        return Array.ConvertAll(state.Weights[(end - controls)..end], control => (float)(control * lossUnit));
    }

    private protected override float[] GetFirstWeights(ulong seed) =>
        [.. manifest.InitialWeights(seed), .. new float[Size - manifest.TotalCount]];

    private protected override bool TryStep(Span<float> current, SummedGradient gradient, Memory<float>[] remembered)
    {
        var (size, round) = (manifest.TotalCount, gradient.Round);
        Span<double> counts = gradient.Sums.AsSpan(size);
        Span<float> best = remembered[0].Span, judged = best[size..];
        var loss = counts[Loss] / counts[Validated];
        if (counts[Validated] > 0 && stopping?.Judges(round) is true && (judged[BestRound] == 0 || loss < judged[BestLoss]))
        {
            current[..size].CopyTo(best);
            (judged[BestLoss], judged[BestRound]) = ((float)loss, round);
        }

        if (judged[BestRound] > 0 && stopping!.StopsAfter(round, (int)judged[BestRound]))
            return false;
        for (var i = 0; i < size && counts[Trained] > 0; i++)
            current[i] += (float)(serverRate * gradient.Sums[i] / counts[Trained]);
        for (var i = size + Counts; i < Size && counts[Trained] > 0; i++)
            current[i] = (float)(gradient.Sums[i] / counts[Trained]);
        return true;
    }

    private protected override float[] GetModel(FitState state)
    {
        var (size, members) = (manifest.TotalCount, new float[Count * manifest.TotalCount]);
        for (var fold = 0; fold < Count; fold++)
            Array.Copy(state.Memory[(fold * Size) + size + BestRound] > 0 ? state.Memory : state.Weights, fold * Size, members, fold * size,
                size);
        return members;
    }

    private static int CountMoments(TrainingMethod method) =>
        method.Optimiser is { Kind: not OptimiserKind.Sgd, KeepState: true } ? method.Shape.Manifest.TotalCount : 0;

    private static int CountControls(TrainingMethod method) => method.Strategy.HasControl ? method.Shape.Manifest.TotalCount : 0;

    /// <summary>One fold at a hospital, after the steps of a round.</summary>
    /// <param name="Moments">The second moments; empty without steps.</param>
    /// <param name="Patients">The patients who have trained it; 0 without steps.</param>
    internal sealed record LocalResult(float[] Weights, float[] Moments, float[] Control, int Patients);
}
