namespace Lamella.Evidence;

/// <summary>Describes how a protocol divides patients into those who train and those who are tested.</summary>
internal sealed class DesignText(ReportView view)
{
    private readonly StudyProtocol protocol = view.Protocol;

    /// <summary>Gets a clause on how patients are drawn.</summary>
    private string Strata => protocol.Task switch
    {
        RegressionTask => "",
        SurvivalTask => ", stratified by event",
        _ => ", stratified by class",
    };

    private string Dividers => !view.Setting.IsJoint ? "The study"
        : FigureList.ListExternalSites(protocol).Count > 0 ? "Each training hospital" : "Each hospital";

    private string Tables => $"The {protocol.Setting.IfSeveral("hospitals\u2019 ")}tables";

    public IEnumerable<string> Describe()
    {
        if (view.Setting.IsTest)
        {
            var tested = protocol.Updates is null ? "all its patients" : "the patients who, by its records, were not in the model's study";
            yield return view.IsLocal ? "All of them tested the model." : $"Each hospital tested the model on {tested}.";
            yield break;
        }

        var external = view.Hospitals.Count(site => site.Role == SiteRole.External);
        if (external > 0)
            yield return $"{ReportFormat.Count(external, "hospital")} only tested the models.";
        yield return protocol.IsPrivate ? DescribePrivateTest() : DescribeSplit();
        if (protocol.Split.ValidationShare is { } share)
        {
            yield return $"First it set aside {100 * share:0.#} % of its patients for validation, the same under every seed; no "
                + "model was trained or tested on them.";
        }
    }

    private string DescribePrivateTest()
    {
        var marks = protocol.Split.ReadsMarks ? $"{Tables} say who is in the test set, which took no part in training. " : "";
        if (protocol.Split is CrossValidation { TestShare: { } share })
        {
            marks = $"A secret lot put each patient into the test set with a chance of {100 * share:0.#} %, without strata. That set took "
                + "no part in training. ";
        }

        if (!protocol.Plan.Methods[0].TestsTrainingPatients)
            return $"{marks}The training patients were not tested.";

        return $"{marks}{GuaranteeTexts.Testing} Her inputs remained in their centre and covariance, and her outcome in the calibration.";
    }

    private string DescribeSplit() => protocol.Split switch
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

    private string DescribeFolds(int folds) => protocol.IsPooled
        ? $"The study divided the patients of each training hospital at random into {folds} folds{Strata}"
        : $"{Dividers} divided its patients at random into {folds} folds{Strata}";
}
