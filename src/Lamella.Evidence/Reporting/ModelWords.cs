namespace Lamella.Evidence;

/// <summary>Describes one model of a study in a few words, the same in checks, dossiers and reports.</summary>
internal static class ModelWords
{
    /// <summary>Says what kind of model reads which inputs.</summary>
    public static string Describe(StudyProtocol model)
    {
        var head = model.Model;
        var inputs = model.Inputs;
        var kind = head.Blocks.IsEmpty ? "regression"
            : head.Blocks.Any(b => b is GatedAttentionBlock or LinearAttentionBlock) ? "attention network"
            : $"{head.Head} network";
        if (head.AverageWith is not null)
            kind = $"mean of {kind} and regression";
        string?[] read =
        [
            inputs.Bags switch { null => null, { Pool: not null } => "pooled tiles", { Kind: BagKind.Slide } => "slides", _ => "tiles" },
            inputs.Clinical.IsEmpty ? null : "clinical data",
        ];
        return $"{kind} on {string.Join(" and ", read.OfType<string>())}";
    }

    /// <summary>Names a model by what it reads, such as "model on slides and clinical data".</summary>
    internal static string NameByInputs(StudyProtocol model) => $"model on {model.Inputs.Name}";

    /// <summary>Also says what a training hospital sends for it.</summary>
    public static string DescribeRelease(StudyProtocol model)
    {
        var traffic = StudyTraffic.Of(model);
        return $"{Describe(model)}: {traffic.ParameterCount:N0} weights, up to {traffic.UpdateCount:N0} updates, "
            + Readable.Bytes(traffic.BytesUp);
    }
}
