namespace Lamella.Learning;

/// <summary>Averages the raw outputs of a finished network with those of its <see cref="AveragedRegression"/>.</summary>
internal sealed class AveragedModel
{
    private readonly ModelShape regression;
    private readonly ModelMembers regressions;

    private AveragedModel(ModelShape shape, ReadOnlySpan<float> weights)
    {
        regression = shape.Regression!;
        var headCount = shape.Members * shape.Manifest.TotalCount;
        Heads = weights[..headCount].ToArray();
        regressions = new ModelMembers(weights[headCount..].ToArray(), regression.Manifest.TotalCount);
    }

    /// <summary>Gets the weights of the network's members.</summary>
    public float[] Heads { get; }

    /// <returns>Null unless the weights are those of a finished model with a regression.</returns>
    public static AveragedModel? Of(ModelShape shape, ReadOnlySpan<float> weights)
    {
        if (shape.Regression is not { } regression)
            return null;
        var finishedCount = shape.Members * (shape.Manifest.TotalCount + regression.Manifest.TotalCount);
        return weights.Length == finishedCount ? new AveragedModel(shape, weights) : null;
    }

    /// <summary>Gets the raw outputs [patients, outputs].</summary>
    /// <param name="ofHeads">Those of the network.</param>
    public float[] Predict(IReadOnlyList<Example> patients, float[] ofHeads, CancellationToken cancellation)
    {
        var ofRegression = new List<double>();
        foreach (var patient in patients)
        {
            cancellation.ThrowIfCancellationRequested();
            ofRegression.AddRange(Apply(SelectWeights(patient), BagOf(patient).Describe().Span, patient));
        }

        return Average(ofHeads, ofRegression);
    }

    /// <summary>Gets what each tile adds to each raw output. The attention remains that of the network.</summary>
    public TileExplanation Explain(Example patient, TileExplanation ofHeads)
    {
        var bag = BagOf(patient);
        if (bag.Count == 1)
            return ofHeads;

        var weights = SelectWeights(patient);
        var whole = Apply(weights, bag.Describe().Span, patient);
        var added = bag.DescribeWithoutEach().SelectMany(row => whole.Zip(Apply(weights, row, patient), (all, without) => all - without));
        return ofHeads with { Contributions = Average(ofHeads.Contributions, added) };
    }

    private static IDescribedBag BagOf(Example patient) => (IDescribedBag)patient.Bag!;

    private static float[] Average(float[] ofHeads, IEnumerable<double> ofRegression) =>
        [.. ofHeads.Zip(ofRegression, (network, linear) => (float)((network + linear) / 2))];

    /// <summary>The mean of linear models is the linear model with their mean weights.</summary>
    private float[] SelectWeights(Example patient) => regressions.Average(patient, member => member)!;

    /// <summary>Sums in double precision, because the terms of unscaled statistics are large, and mostly cancel.</summary>
    private double[] Apply(float[] weights, ReadOnlySpan<float> statistics, Example patient)
    {
        float[] inputs = [.. statistics, .. patient.Covariates.Span];
        var outputs = new double[regression.Outputs];
        for (var output = 0; output < outputs.Length; output++)
        {
            outputs[output] = weights[(outputs.Length * inputs.Length) + output];
            for (var c = 0; c < inputs.Length; c++)
                outputs[output] += (double)weights[(output * inputs.Length) + c] * inputs[c];
        }

        return outputs;
    }
}
