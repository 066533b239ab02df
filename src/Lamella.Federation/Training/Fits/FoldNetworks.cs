namespace Lamella.Federation;

/// <summary>
/// Averages the hospitals' local steps for the networks of all folds at once. Each fold stops by validation patients among its own
/// training patients, and its best network becomes a member of the model. Adam's second moments are averaged too: scaled by each
/// hospital's own, the steps of unequal hospitals do not add up to a step for all (Chen, Li and Li 2020).
/// </summary>
internal sealed class FoldNetworks(TrainingMethod method)
    : FitPlan(method, Counts + (SharesMoments(method) ? method.Shape.Manifest.TotalCount : 0), 1)
{
    /// <summary>
    /// After a fold's change of weights come its training patients, its validation loss and its validation patients, and then the roots
    /// of the second moments. Changes and roots are multiplied by the training patients.
    /// </summary>
    private const int Counts = 3, Trained = 0, Loss = 1, Validated = 2;

    /// <summary>After a fold's best weights, its memory has their loss and the round that judged them.</summary>
    private const int BestLoss = 0, BestRound = 1;

    private readonly ParameterManifest manifest = method.Shape.Manifest;
    private readonly EarlyStopping? stopping = method.Model.Training.EarlyStopping;
    private readonly bool sharesMoments = SharesMoments(method);

    /// <summary>Losses are summed in this unit, since the squared errors of a large number would not fit into a masked sum.</summary>
    private readonly double lossUnit = Math.Pow(method.Model.Model.OutcomeScale?.Spread ?? 1, 2);

    /// <summary>Gets a hospital's part of the sums of one fold.</summary>
    /// <param name="loss">The mean loss of the round's first weights on the validation patients.</param>
    /// <param name="moments">The second moments after the steps; empty without steps.</param>
    public float[] Encode(ReadOnlySpan<float> before, ReadOnlySpan<float> after, ReadOnlySpan<float> moments, int trained, double loss,
        int validated)
    {
        float[] sums = [.. after, trained, (float)(loss / lossUnit * validated), validated, .. new float[Size - after.Length - Counts]];
        for (var i = 0; i < before.Length; i++)
            sums[i] = trained * (after[i] - before[i]);
        for (var i = 0; i < moments.Length && sharesMoments; i++)
            sums[after.Length + Counts + i] = trained * MathF.Sqrt(moments[i]);
        return sums;
    }

    /// <summary>Gets the second moments with which all hospitals continue a fold; null if each keeps its own.</summary>
    public float[]? GetMoments(FitState state, int fold) => !sharesMoments ? null
        : Array.ConvertAll(state.Weights[((fold * Size) + manifest.TotalCount + Counts)..((fold + 1) * Size)], root => root * root);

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
            current[i] += (float)(gradient.Sums[i] / counts[Trained]);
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

    private static bool SharesMoments(TrainingMethod method) => method.Optimiser is { Kind: not OptimiserKind.Sgd, KeepState: true };
}
