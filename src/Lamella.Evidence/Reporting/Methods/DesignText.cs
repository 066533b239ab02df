namespace Lamella.Evidence;

/// <summary>Describes how a protocol divides patients into those who train and those who are tested.</summary>
internal sealed class DesignText(StudyProtocol protocol)
{
    /// <summary>Gets a clause on how patients are drawn.</summary>
    private string Strata => protocol.Task switch
    {
        RegressionTask => "",
        SurvivalTask => ", stratified by event",
        _ => ", stratified by class",
    };

    private string Dividers => protocol.Setting.NameDividers(protocol);

    private string Tables => $"The {protocol.Setting.IfSeveral("hospitals\u2019 ")}tables";

    public string DescribeSplit() => protocol.Split switch
    {
        SeededSplit split => DescribeTestSet(split),
        CrossValidation split => DescribeCrossValidation(split.Folds),
        _ => $"{Tables} say who is in the test set; it is the same for every seed.",
    };

    private string DescribeTestSet(SeededSplit split)
    {
        var seeds = split.Seed is null ? "separately for each seed" : "the same for every seed";
        return $"{Dividers} drew {100 * split.TestShare:0.#} % of its patients at random as its test set{Strata}, "
            + $"{seeds}.";
    }

    private string DescribeCrossValidation(int folds)
    {
        var repeated = protocol.Seeds.Length > 1 ? "again for each seed, " : "";
        var released = FoldFits.AveragesFolds(protocol)
            ? $"is the mean of these {folds} models, on the scale of their raw outputs"
            : "was fitted to all patients";
        if (protocol.Split.ReadsMarks)
        {
            return $"{Tables} say who is in the test set, which took no part in training or in any choice. The other "
                + $"patients, including any marked for validation, were divided at random into {folds} folds{Strata}, "
                + "and each fold was tested with a model of the others. The released model was trained on these patients alone.";
        }

        var where = protocol.AddedCohorts.IsEmpty ? protocol.Setting.IfSeveral(" at these hospitals") : " on these patients";
        return $"{DescribeFolds(folds)}, {repeated}and tested each fold with a model of the others. The released model "
            + $"{released}, and was not tested itself{where}.";
    }

    private string DescribeFolds(int folds) =>
        $"{Dividers} divided its patients at random into {folds} folds{Strata}";
}
