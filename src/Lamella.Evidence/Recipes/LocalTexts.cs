namespace Lamella.Evidence;

/// <summary>The methods of a local study, which fits a masked protocol's models directly on one computer.</summary>
internal sealed class LocalTexts(StudyProtocol protocol) : MaskedTexts(protocol)
{
    private bool IsCrossValidated => Protocol.Split is CrossValidation;

    public override string DescribeExchange(ReportModel report) => "All data were analysed on one computer.";

    public override string DescribeIntervals(ReportFindings findings)
    {
        const string Source = "Figures were calculated from each patient\u2019s prediction.";
        if (!IsCrossValidated)
            return Source;
        return $"{Source} Variances that depend on cross-validated scores were doubled, except in plots of calibration and survival.";
    }

    public override string DescribeMissingValues() =>
        "A missing number was replaced by the median, and a missing code by the most frequent code, of the training patients.";

    public override IEnumerable<string> DescribeTraining(ReportView view)
    {
        foreach (var sentence in TrainingText.DescribeLocal(Protocol.ForOneComputer(Protocol.Strategies[0])))
            yield return sentence;
        foreach (var method in Plan.Methods.Where(method => !method.IsRegression && !method.IsPlainAverage))
            yield return $"On one computer there were no updates to combine, so the strategy {method.Name} trained in plain steps.";
    }

    public override IEnumerable<string> DescribeBaselines(BaselineSpec trained)
    {
        if (!IsCrossValidated)
            return [];
        return [Plan.HasNetwork ? "A seed decides the folds, the initial weights, the batches and dropout." : "A seed decides the folds."];
    }

    public override IEnumerable<string> DescribePrivacy(ReportModel report) =>
        ["This report shows every count, however small. Check its tables and curves before you publish them."];

    public override IEnumerable<string> DescribeStatistics(string metric, TalliedFigures figures)
    {
        var seed = Protocol.Seeds.Length > 1 ? $", under seed {Protocol.Seeds.Min()}" : "";
        var folds = IsCrossValidated ? " The predictions of all folds were taken together." : "";
        yield return $"{TallyText.DescribeMainResult(Protocol, metric)}{seed}.{folds}";

        var interval = Protocol.Task is RegressionTask
            ? "The interval of R\u00B2 follows from the infinitesimal jackknife."
            : "The interval is a score interval (Newcombe 2006) with the variance of Hanley and McNeil (1982) or, where it is larger, of "
                + "DeLong et al. (1988). Proportions have Wilson intervals.";
        const string Doubling = "Variances over patients were doubled, because in a cross-validation each patient\u2019s outcome shapes "
            + "the scores of the others.";
        yield return IsCrossValidated ? $"{interval} {Doubling}" : interval;
    }

    public override string DescribeFits()
    {
        var likelihood = Protocol.Task is SurvivalTask
            ? "Ties followed Breslow\u2019s rule. The intervals of survival follow Greenwood\u2019s formula on the log-log scale."
            : $"A regression on fewer than {Stratum.MinForIntercept} patients used the conditional likelihood.";
        var where = IsCrossValidated ? " in each fold" : "";
        return $"Scores were standardised{where}. In regressions they were clipped at {FoldScale.Bound} standard deviations, and "
            + $"numbers at {FoldScale.Bound} declared spreads from their typical value. {likelihood} Coefficients have Wald intervals.";
    }

    public override IEnumerable<string> ListPassportTerms(ReportModel report) =>
        ["The model was fitted directly to the patients, with all their rare values.", NoGuarantee];
}
