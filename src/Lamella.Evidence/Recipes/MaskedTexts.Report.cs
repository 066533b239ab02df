namespace Lamella.Evidence;

internal partial class MaskedTexts
{
    protected const string NoGuarantee = "Differential privacy: none.";

    // 4. The report's methods

    public override string DescribeSplit() => new DesignText(Protocol).DescribeSplit();

    public override string DescribeExchange(ReportModel report) => Protocol.Setting.DescribeExchange();

    public override string DescribeScopes() => "over all hospitals and within hospitals";

    public override string DescribeIntervals(ReportFindings findings)
    {
        const string Noise = "Counts and sums carried Gaussian noise to protect patients, and the intervals include it.";
        var counts = ExactText.DescribeCounts(findings.Groups) ?? Noise;
        return findings.Effects[0].VarianceFactor > 1 ? $"{counts} Variances that depend on cross-validated scores were doubled." : counts;
    }

    public override string DescribeMissingValues() => Protocol.Setting.DescribeMissingValues(Protocol);

    public override IEnumerable<string> DescribeTraining(ReportView view) => view.Setting.DescribeTraining(view);

    public override IEnumerable<string> DescribeBaselines(BaselineSpec trained)
    {
        var penalty = Plan.Methods is [{ ChoosesRidge: true }, ..] ? "choice of penalties" : "penalty";
        var baselines = new BaselineTrainingText(Protocol, trained, $"the same regression with the same {penalty}");
        return Protocol.Setting.DescribeBaselines(baselines);
    }

    public override IEnumerable<string> DescribePrivacy(ReportModel report)
    {
        const string Unmasked = "Results on each hospital\u2019s test patients were not masked.";
        foreach (var sentence in MaskingText.Describe(Protocol, Unmasked))
            yield return sentence;
        if (Plan.RepeatsSteps)
            yield return "Every hospital repeated each step of a regression from the signed sums.";
        if (Plan.PerturbsGradients)
        {
            yield return $"Each patient had a secret weight between {PerturbedGradient.MinWeight} and {PerturbedGradient.MinWeight + 1} "
                + $"in the fit, and each sum of gradients carried Gaussian noise of standard deviation {PerturbedGradient.Noise}; a fit "
                + "ended when its gradient was shorter than twice the noise\u2019s expected length, or too short for the loss to fall "
                + "much. Weights and this noise are measured heuristics, not a guarantee of privacy.";
        }

        if (Plan.CountsCodes)
            yield return DescribeDroppedColumns(report.DroppedColumns);
        if (report.Attempts > 1)
        {
            yield return $"Training took {report.Attempts} attempts, because hospitals or patients changed; regressions started again "
                + "each time, other models continued.";
        }
    }

    private string DescribeDroppedColumns(ImmutableArray<string> dropped)
    {
        var capped = Plan.CommonCode is { } common ? $" that had fewer than {common}" : "";
        var names = dropped.IsEmpty ? "none" : string.Join("; ", dropped);
        return $"Columns that fewer than about {RareCodes.MinCount} patients had, counting at most {RareCodes.Cap} of a hospital{capped}, "
            + $"were left out of the federated model, as were columns that nearly repeat an earlier one or would reveal the rare ones: "
            + $"{names}.";
    }

    public override IEnumerable<string> DescribeStatistics(string metric, TalliedFigures figures) =>
        [Protocol.Setting.DescribeComparisons(Protocol, metric), DescribeFigures(figures)];

    private string DescribeFigures(TalliedFigures figures)
    {
        var text = $"{Protocol.Setting.SourceOfFigures}, to which the hospital{Protocol.Setting.IfSeveral("s")} added Gaussian noise of "
            + $"standard deviation {figures.Totals.CountNoise:0.0} on counts and {figures.Totals.SumNoise:0.00} on other sums. ";
        if (figures.Totals.IsExact)
            text = ExactText.DescribeTotals(Protocol, figures.Totals);
        text += DescribeOverall(Protocol.Task, figures.Totals.IsExact);
        if (figures.VarianceFactor > 1)
        {
            text += " Variances over patients were doubled, because in a cross-validation each patient\u2019s outcome shapes the scores "
                + "of the others.";
        }

        var minimum = Protocol.Reporting.MinimumCell;
        var withheld = minimum > 1 ? $", and withheld it with fewer than {minimum} patients of an outcome" : "";
        return $"{text} The variance of the noise was added. Each hospital calculated its own result on its own patients{withheld}.";
    }

    private static string DescribeOverall(TaskSpec task, bool isExact)
    {
        if (task is RegressionTask)
        {
            return "Outcomes and predictions were clipped at five declared spreads. The interval of R\u00B2 follows from the infinitesimal "
                + "jackknife.";
        }

        var table = isExact ? "Outcomes were tabulated by rank from such a series" : "Patients were counted by outcome and range of score";
        var each = isExact ? "each patient" : "each";
        return $"{table}, and {each} was then compared with that table, which removes the error "
            + "of ranges and noise to the first order. The interval is a score interval (Newcombe 2006) with the variance of Hanley and "
            + "McNeil (1982) or, where it is larger, of DeLong et al. (1988). Proportions have Wilson intervals.";
    }

    // 5. The limits

    public override IEnumerable<string> ListLimits(ReportModel report)
    {
        if (Protocol.Split is not CrossValidation || !Plan.Groups.HeldOut.IsEmpty)
            yield break;

        var released = FoldFits.AveragesFolds(Protocol) ? "is the mean of these models" : "was fitted to all patients";
        yield return $"Each patient was tested by a model trained on the other patients. The released model {released}, so only new "
            + "patients can test it.";
    }

    public override IEnumerable<string> ListLimitsOfTotals()
    {
        yield return "Figures over several hospitals carry a little noise that protects patients. Their intervals include it, but they "
            + "can differ from the hospitals\u2019 own figures in the second decimal.";
    }

    public override IEnumerable<string> ListPassportTerms(ReportModel report) =>
        [NoGuarantee, $"Results on fewer than {Protocol.Reporting.MinimumCell} patients of an outcome were withheld."];
}
