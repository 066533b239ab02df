namespace Lamella.Evidence;

/// <summary>Describes what a protocol plans: who is tested, what is exchanged, and where performance is measured.</summary>
internal static class DesignText
{
    public static string DescribeSplit(StudyProtocol protocol) => protocol.Split switch
    {
        SeededSplit split => DescribeTestSet(protocol, split),
        FoldSplit { Seed: null } split =>
            $"{DescribeFolds(protocol, split.Folds)}, again for each seed, and tested each fold with a model of the others.",
        FoldSplit split =>
            $"{DescribeFolds(protocol, split.Folds)}, the same for every run; each run tested one fold with a model of the others.",
        CrossValidation when protocol.Plan.CoversAll => GuaranteeText.DescribeSplit(protocol),
        CrossValidation split => DescribeCrossValidation(protocol, split.Folds),
        _ => "The hospitals\u2019 tables say who is in the test set; it is the same for every seed.",
    };

    public static string DescribeExchange(StudyProtocol protocol)
    {
        var masks = protocol.Plan.Sum.IsMasked ? ", and updates were summed by secure aggregation" : "";
        var text = $"They exchanged model updates and summary statistics, but no data of single patients{masks}.";
        if (protocol.Plan.Guarantee is { } privacy)
            text += $" Training had differential privacy with epsilon {privacy.Epsilon}.";
        return text;
    }

    public static string DescribeScopes(StudyProtocol protocol)
    {
        if (protocol.Plan.CoversTests)
            return "over all hospitals";
        return protocol.Plan.HasTotals ? "over all hospitals and within hospitals" : "at each hospital and as their mean";
    }

    private static string DescribeTestSet(StudyProtocol protocol, SeededSplit split)
    {
        var seeds = split.Seed is null ? "separately for each seed" : "the same for every seed";
        return $"Each hospital drew {100 * split.TestShare:0.#} % of its patients at random as its test set{DescribeStrata(protocol)}, "
            + $"{seeds}.";
    }

    private static string DescribeCrossValidation(StudyProtocol protocol, int folds)
    {
        var repeated = protocol.Seeds.Length > 1 ? "again for each seed, " : "";
        var result = protocol.Plan.HasTotals ? "" : "; a result is the mean over folds";
        var released = FoldFits.AveragesFolds(protocol)
            ? $"is the mean of these {folds} models, on the scale of their raw outputs"
            : "was fitted to all patients";
        if (protocol.Split.ReadsMarks)
        {
            return "The hospitals\u2019 tables say who is in the test set, which took no part in training or in any choice. The other "
                + $"patients, including any marked for validation, were divided at random into {folds} folds{DescribeStrata(protocol)}, "
                + "and each fold was tested with a model of the others. The released model was trained on these patients alone.";
        }

        return $"{DescribeFolds(protocol, folds)}, {repeated}and tested each fold with a model of the others{result}. The released model "
            + $"{released}, and was not tested itself at these hospitals.";
    }

    private static string DescribeFolds(StudyProtocol protocol, int folds) =>
        $"Each hospital divided its patients at random into {folds} folds{DescribeStrata(protocol)}";

    private static string DescribeStrata(StudyProtocol protocol)
    {
        if (protocol.Plan.Guarantee is not null)
            return ", for each patient independently";

        return protocol.Task switch
        {
            RegressionTask => "",
            SurvivalTask => ", stratified by event",
            _ => ", stratified by class",
        };
    }
}
