namespace Lamella.Learning;

/// <summary>
/// Applies a model that is the mean of several heads. A patient of the model's own study gets the head of their fold, which never saw
/// them; anybody else gets the mean of the raw outputs.
/// </summary>
/// <param name="size">The number of parameters of one head.</param>
internal sealed class ModelMembers(float[] weights, int size)
{
    /// <summary>Gets the mean of what the heads that apply to a patient compute; null if they compute nothing.</summary>
    public float[]? Average(Example patient, Func<float[], float[]?> compute) => Mean([.. Select(patient.Fold).Select(compute)]);

    public TileExplanation Explain(Example patient, Func<float[], TileExplanation> explain)
    {
        var maps = Select(patient.Fold).Select(explain).ToList();
        return new TileExplanation(Mean([.. maps.Select(m => m.Contributions)])!, Mean([.. maps.Select(m => m.Attention)]));
    }

    /// <summary>Gets the raw outputs [patients, outputs].</summary>
    public float[] Predict(IReadOnlyList<Example> patients, int outputs, Func<float[], IReadOnlyList<Example>, float[]> predict)
    {
        var all = new float[patients.Count * outputs];
        foreach (var fold in patients.Index().GroupBy(p => p.Item.Fold))
        {
            List<Example> some = [.. fold.Select(p => p.Item)];
            var own = Average(some[0], head => predict(head, some))!;
            foreach (var (place, (patient, _)) in fold.Index())
                own.AsSpan(place * outputs, outputs).CopyTo(all.AsSpan(patient * outputs));
        }

        return all;
    }

    private static float[]? Mean(float[]?[] heads) =>
        heads[0] is { } first ? [.. first.Select((_, i) => (float)heads.Average(head => (double)head![i]))] : null;

    private IEnumerable<float[]> Select(int? fold) => fold is { } own ? [weights[(own * size)..((own + 1) * size)]] : weights.Chunk(size);
}
