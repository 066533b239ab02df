namespace Lamella.Worker;

/// <summary>Explains a model's results by the tiles they rest on. Not thread-safe.</summary>
/// <param name="output">Of several classes, the one whose logit against all others is explained.</param>
internal sealed class PatientExplainer(ModelShape shape, LocalTrainer trainer, float[] weights, int output = 0)
{
    /// <summary>Rows per prediction where one row describes all tiles.</summary>
    private const int Chunk = 1024;

    /// <summary>
    /// Gets how much each tile adds to the model's raw output for a patient: a logit, a log-risk or a number. Negative: the tile speaks
    /// against it.
    /// </summary>
    public float[] ContributionsOf(Example patient) => Explain(patient).Contributions;

    /// <summary>Gets what each tile adds to the raw output, and the model's attention to it.</summary>
    public TileExplanation Explain(Example patient)
    {
        if (patient.Bag is PatientBag { Pooled: { } pooled } bag)
            return new TileExplanation(WithoutEach(patient, bag, pooled), Attention: null);
        var explanation = trainer.ExplainTiles(weights, patient);
        if (shape.Outputs == 1)
            return explanation;
        var whole = trainer.Predict(weights, [patient]);
        return explanation with
        {
            Contributions = [.. explanation.Contributions.Chunk(shape.Outputs)
                .Select(added => (float)(Reduce(whole) - Reduce([.. whole.Zip(added, (all, own) => all - own)])))],
        };
    }

    /// <summary>Gets the model's raw output for a patient.</summary>
    public double ScoreOf(Example patient) => Reduce(trainer.Predict(weights, [patient]));

    /// <summary>Gets it for many patients, for whom each head's weights are loaded only once.</summary>
    public double[] ScoreAll(IReadOnlyList<Example> patients) =>
        [.. trainer.Predict(weights, patients).Chunk(shape.Outputs).Select(Reduce)];

    /// <summary>Gets the model's raw output for a patient with other tiles.</summary>
    /// <param name="tiles">Their features as stored.</param>
    public double ScoreOf(Example patient, ReadOnlyMemory<float> tiles) => ScoreOf(patient with
    {
        Bag = ((PatientBag)patient.Bag!).Of(new MemoryBag(tiles, ((PatientBag)patient.Bag).Tiles.Dimension)),
    });

    /// <summary>Gets the one value to explain. A class's own output would not do: adding the same to all changes no result.</summary>
    private double Reduce(float[] outputs)
    {
        if (outputs is [var only])
            return only;
        var others = outputs.Where((_, i) => i != output).ToList();
        double max = others.Max();
        return outputs[output] - max - Math.Log(others.Sum(other => Math.Exp(other - max)));
    }

    private float[] WithoutEach(Example patient, PatientBag bag, PooledBag pooled)
    {
        if (pooled.Tiles.Count == 1)
            return [0];

        // Scored after the columns were sorted for the first tiles, so that they are sorted once.
        double? whole = null;
        return [.. pooled.WithoutEach(Chunk).SelectMany(rows => trainer.Predict(weights,
            [.. rows.Select(row => patient with { Bag = bag.OfRow(row) })]).Chunk(shape.Outputs).Select(Reduce)
            .Select(without => (float)((whole ??= ScoreOf(patient)) - without)))];
    }
}
