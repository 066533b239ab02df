namespace Lamella.Evidence;

/// <summary>Describes the model, its size and its loss.</summary>
internal static class ModelText
{
    /// <summary>Describes the model in a few sentences.</summary>
    public static string Describe(StudyProtocol p)
    {
        var shape = UpdateLayout.ShapeOf(p);
        var blocks = string.Join(", ", p.Model.Blocks.Select(block => block.Describe()));
        var chain = blocks.Length == 0 ? "" : $": {blocks}{(p.Model.EndsInBlocks ? "" : ", linear output layer")}";
        var parameters = ReportFormat.Count(shape.Manifest.TotalCount, "parameter");
        var text = $"The {(shape.Regression is null ? "model" : "network")} is {Name(p)} with {parameters}{chain}. Loss: {Loss(p)}.";
        if (p.Model.Members is { } members)
            text += $" The outputs of {members} such models are averaged.";
        if (shape.Regression is null)
            return text;

        return $"{text} The model\u2019s linear score is the mean of the network\u2019s and that of a ridge regression on the pooled "
            + "tiles, which was fitted to the same patients. Own and pooled models are such means too.";
    }

    private static string Name(StudyProtocol p)
    {
        if (p.Model.Blocks.IsEmpty)
        {
            return p.Task switch
            {
                BinaryTask => "a logistic regression",
                MulticlassTask => "a multinomial logistic regression",
                SurvivalTask { Loss: CoxLoss.Exponential } => "an exponential proportional hazards regression",
                SurvivalTask => "a Cox proportional hazards regression",
                _ => "a linear regression",
            };
        }

        return p.Model.Head switch
        {
            "weldon" => "Weldon (Durand et al. 2016)",
            "chowder" => "Chowder (Courtiol et al. 2018)",
            "deepmil" => "attention-based multiple-instance learning (Ilse et al. 2018)",
            "transmil" => "TransMIL (Shao et al. 2021)",
            "transformer" => "a transformer with a class token (sizes of Wagner et al. 2023)",
            HeadPresets.LinearAttention => "an attention network",
            "meanpool" => "a linear model of the mean tile",
            "mlp" => "a multilayer perceptron",
            _ => "a network",
        };
    }

    private static string Loss(StudyProtocol p) => p.Task switch
    {
        SurvivalTask { Loss: CoxLoss.BatchMean } => "Cox partial likelihood over the rows of a batch, in the form of the TCGA-BRCA "
            + "benchmark",
        SurvivalTask { Loss: CoxLoss.Exponential } => "negative log likelihood of a constant hazard"
            + p.Setting.IfSeveral(", with one baseline for all hospitals"),
        SurvivalTask => "negative log partial likelihood (Cox, ties after Breslow)",
        RegressionTask => "mean squared error",
        BinaryTask => $"binary cross-entropy, {DescribeClassWeights(p.Training, order: " (negative : positive)")}",
        _ => $"cross-entropy, {DescribeClassWeights(p.Training, order: "")}",
    };

    private static string DescribeClassWeights(TrainingSpec training, string order) =>
        training.ClassWeights.IsEmpty ? "classes not weighted" : $"classes weighted {string.Join(" : ", training.ClassWeights)}{order}";
}
