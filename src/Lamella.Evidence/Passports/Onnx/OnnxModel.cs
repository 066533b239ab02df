namespace Lamella.Evidence;

/// <summary>
/// Writes a trained model in the ONNX format, with all that it does to its inputs. Inputs: <see cref="Tiles"/> [n, features] as they are
/// stored, for any n, in studies with bags; <see cref="Covariates"/> [1, columns] in studies with clinical inputs: numbers as measured, NaN
/// where one is missing, and 0 or 1 for each code. Outputs: <see cref="Output"/> [1, outputs], which is a logit, a log-risk or a number,
/// and for classes <see cref="Probability"/> [1, outputs].
/// </summary>
internal static class OnnxModel
{
    public const string Tiles = "tiles";

    public const string Covariates = "covariates";

    public const string Output = "output";

    public const string Probability = "probability";

    /// <summary>Version of the format and of its operators: ONNX Runtime has known both since version 1.12 of July 2022.</summary>
    private const int FormatVersion = 8, OperatorVersion = 17;

    /// <summary>Writes a model.</summary>
    /// <param name="weights">All weights, in the order of the model's manifest.</param>
    /// <param name="scales">How the inputs were scaled in training.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ManifestMismatch"/>: the weights belong to another model.</exception>
    public static void Write(Stream to, StudyProtocol protocol, ReadOnlySpan<float> weights, InputScales scales)
    {
        var shape = UpdateLayout.ShapeOf(protocol);
        var manifest = shape.Finished;
        if (weights.Length != manifest.TotalCount)
        {
            throw new LamellaException(ErrorCodes.ManifestMismatch,
                $"There are {weights.Length} weights, but the model needs {manifest.TotalCount}.",
                "Use the weights that were trained with this protocol.");
        }

        scales.Validate(protocol);
        var graph = new OnnxGraph();
        var parameters = new Dictionary<string, OnnxValue>(StringComparer.Ordinal);
        foreach (var (i, p) in manifest.Parameters.Index())
            parameters.Add(p.Name, graph.AddTensor(p.Shape.AsSpan(), weights.Slice(manifest.Offsets[i], p.Count), p.Name));
        AddModel(graph, protocol, shape, parameters, scales);
        graph.ToModel(protocol.Study, FormatVersion, OperatorVersion, Describe(protocol)).WriteTo(to);
    }

    private static void AddModel(OnnxGraph graph, StudyProtocol protocol, ModelShape shape, Dictionary<string, OnnxValue> parameters,
        InputScales scales)
    {
        OnnxValue? covariates = shape.Covariates > 0
            ? OnnxInputs.AddCovariates(graph, shape.Covariates, scales.GetCovariateScale(protocol)) : null;
        var bags = protocol.Inputs.Bags;
        OnnxValue? tiles = bags is null ? null : graph.AddInput(Tiles, null, bags.Dimension);
        var input = bags is null ? covariates!.Value
            : OnnxInputs.PrepareTiles(tiles!.Value, bags, shape.Input.Stage == Stage.Vector, scales.Bags);
        var output = shape.Heads.Parameters.Chunk(shape.Manifest.Parameters.Length).Select(member => new OnnxHead(graph, shape,
                shape.Manifest.Parameters.Zip(member).ToDictionary(p => p.First.Name, p => parameters[p.Second.Name]))
                    .Apply(input, covariates))
            .Aggregate((sum, next) => sum + next);
        if (shape.Members > 1)
            output *= 1f / shape.Members;
        if (shape.Regression is { } regression)
        {
            var pooled = bags! with { Pool = AveragedRegression.Pool };
            var statistics = OnnxInputs.PrepareTiles(tiles!.Value, pooled, isVector: true, scale: null);
            var row = covariates is null ? statistics : graph.Apply("Concat", [statistics, covariates.Value], ("axis", 1L));
            output = (output + ApplyRegression(regression, row, parameters)) * 0.5f;
        }

        graph.AddOutput(Output, output, shape.Outputs);
        if (protocol.Task is BinaryTask)
            graph.AddOutput(Probability, output.Apply("Sigmoid"), shape.Outputs);
        if (protocol.Task is MulticlassTask)
            graph.AddOutput(Probability, output.Softmax(), shape.Outputs);
    }

    /// <summary>Averages the members in double precision, because the terms of unscaled statistics are large, and mostly cancel.</summary>
    private static OnnxValue ApplyRegression(ModelShape regression, OnnxValue row, Dictionary<string, OnnxValue> parameters)
    {
        var inputs = row.To<double>();
        var weights = regression.Heads.Parameters.Select(p => parameters[AveragedRegression.Prefix + p.Name].To<double>());

        // Each member has a matrix and a bias.
        var members = weights.Chunk(2).Select(member => inputs.MatMul(member[0].Transpose()) + member[1]);
        return members.Aggregate((sum, next) => sum + next).To<float>() * (1f / regression.Members);
    }

    /// <summary>Gets what a user of the file needs to know; lists are in JSON.</summary>
    private static IEnumerable<(string Key, string Value)> Describe(StudyProtocol protocol)
    {
        yield return ("title", protocol.Title);
        yield return ("caution", protocol.Caution);
        yield return ("protocol", ProtocolEncoding.Hash(protocol));
        yield return (Covariates, JsonSerializer.Serialize(CovariateLayout.Columns(protocol)));
        if (protocol.Task is MulticlassTask { Classes: var classes })
            yield return ("classes", JsonSerializer.Serialize(classes));
        if (protocol.Task is BinaryTask binary)
            yield return ("classes", JsonSerializer.Serialize(new[] { binary.PositiveName }));
    }
}
