namespace Lamella.Evidence;

/// <summary>Describes the model, its size and its loss.</summary>
internal static class ModelText
{
    /// <summary>Describes the model in a few sentences.</summary>
    public static string Describe(StudyProtocol p)
    {
        var shape = UpdateLayout.ShapeOf(p);
        var chain = p.Model.Blocks.IsEmpty ? "" : $": {string.Join(", ", p.Model.Blocks.Select(block => block.Describe()))}"
            + (p.Model.EndsInBlocks ? "" : ", linear output layer");
        return $"The model is {Name(p)} with {ReportFormat.Count(shape.Manifest.TotalCount, "parameter")}{chain}. Loss: {Loss(p)}."
            + (p.Model.Members is { } members ? $" The outputs of {members} such models are averaged." : "");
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
