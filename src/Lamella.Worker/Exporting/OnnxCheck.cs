namespace Lamella.Worker;

/// <summary>Compares a model's ONNX file with the trainer.</summary>
internal static class OnnxCheck
{
    /// <summary>Maximum difference of raw outputs, relative to those above 1.</summary>
    public const double MaxOutputDifference = 1e-4;

    /// <summary>Maximum difference of probabilities.</summary>
    public const double MaxProbabilityDifference = 1e-5;

    /// <summary>Tiles of the drawn patients.</summary>
    private static readonly int[] TileCounts = [1, 7, 100, 1000];

    /// <summary>Predicts the same patients with both, and gets the largest differences.</summary>
    /// <param name="model">The ONNX file.</param>
    /// <param name="weights">The weights that it was written with.</param>
    /// <param name="scales">The scales that it was written with.</param>
    /// <param name="patients">Patients as a site prepares them for training; null: drawn ones.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ExportDiffers"/>: a difference exceeds its limit.</exception>
    public static OnnxDifference Compare(byte[] model, StudyProtocol protocol, ReadOnlySpan<float> weights, InputScales scales,
        IReadOnlyList<Example>? patients = null)
    {
        patients ??= Draw(protocol, scales);
        using var trainer = new LocalTrainer(UpdateLayout.ShapeOf(protocol), protocol.Task, protocol.Training);
        using var predictor = new OnnxPredictor(model);
        var outputs = trainer.Predict(weights, patients);
        var results = patients.Select(p => predictor.Predict(InputsOf(p, scales.GetCovariateScale(protocol)))).ToList();
        var output = Compare(outputs, results.SelectMany(r => r[OnnxModel.Output]));
        var probability = protocol.Task is BinaryTask or MulticlassTask
            ? Compare(OutputScores.Of(protocol.Task, outputs), results.SelectMany(r => r[OnnxModel.Probability])) : 0;
        return output <= MaxOutputDifference && probability <= MaxProbabilityDifference ? new OnnxDifference(output, probability)
            : throw new LamellaException(ErrorCodes.ExportDiffers, $"The model's ONNX file differs from the trainer: raw outputs by "
                + $"{output:G2} (limit: {MaxOutputDifference:G2}), probabilities by {probability:G2} "
                + $"(limit: {MaxProbabilityDifference:G2}).",
                "Do not use the ONNX file. Predict with the weights: ./lamella predict PASSPORT --map MAP --out OUT.");
    }

    /// <summary>Gets the largest difference; not a number if a value is not, or if there are no pairs of values to compare.</summary>
    private static double Compare(float[] expected, IEnumerable<float> actual)
    {
        var found = actual.ToList();
        if (found.Count == 0 || found.Count != expected.Length)
            return double.NaN;
        return expected.Zip(found, (e, a) => Math.Abs((double)e - a) / Math.Max(1, Math.Abs(e))).Aggregate(0.0, Math.Max);
    }

    /// <summary>Gets a patient's data as they were before scaling.</summary>
    private static Dictionary<string, float[]> InputsOf(Example patient, Standardiser? scale)
    {
        var inputs = new Dictionary<string, float[]>();
        if (!patient.Covariates.IsEmpty)
            inputs.Add(OnnxModel.Covariates, [.. patient.Covariates.ToArray().Select(
                (x, i) => scale is null ? x : (float)((x * scale.Deviation[i]) + scale.Mean[i]))]);
        if (patient.Bag is PatientBag { Tiles: var tiles })
        {
            var rows = new float[tiles.Count * tiles.Dimension];
            tiles.Read(rows);
            inputs.Add(OnnxModel.Tiles, rows);
        }

        return inputs;
    }

    private static List<Example> Draw(StudyProtocol protocol, InputScales scales) => [.. TileCounts.Select(count =>
    {
        var draws = new RandomStream(0, "", Purposes.Synthetic, (ulong)count);
        var covariates = new float[CovariateLayout.Columns(protocol).Length];
        foreach (ref var value in covariates.AsSpan())
            value = (float)draws.NextGaussian();
        if (protocol.Inputs.Bags is not { } bags)
            return new Example("", covariates, null, default);

        // Where tiles are pooled, the scale of the first statistic serves for the tiles.
        var tiles = new float[count * bags.Dimension];
        for (var i = 0; i < tiles.Length; i++)
        {
            var value = draws.NextGaussian();
            var column = i % bags.Dimension;
            tiles[i] = (float)(scales.Bags is { } scale ? (value * scale.Deviation[column]) + scale.Mean[column] : value);
        }

        return new Example("", covariates, PatientBag.Create(new MemoryBag(tiles, bags.Dimension), bags, scales.Bags), default);
    })];
}
