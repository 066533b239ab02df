namespace Lamella.Evidence;

/// <summary>Describes how figures follow from the totals, for the methods of a paper.</summary>
internal static class TallyText
{
    public static string DescribeFigures(StudyProtocol protocol, TalliedFigures figures)
    {
        if (protocol.Plan.CoversAll)
            return GuaranteeText.DescribeFigures(protocol);
        if (protocol.Plan.CoversTests)
        {
            return "Figures and curves follow from masked counts of the test patients by outcome and range of score, with Gaussian noise "
                + $"of standard deviation {figures.Totals.CountNoise:0.0}. The ranges lower the AUC slightly. Its interval is a score "
                + "interval (Newcombe 2006), those of proportions are Wilson\u2019s, and the variance of the noise was added.";
        }

        var text = "Figures, curves and tables over all hospitals follow from masked sums, to which the hospitals added Gaussian noise of "
            + $"standard deviation {figures.Totals.CountNoise:0.0} on counts and {figures.Totals.SumNoise:0.00} on other sums. "
            + DescribeOverall(protocol.Task);
        if (figures.VarianceFactor > 1)
        {
            text += " Variances over patients were doubled, because in a cross-validation each patient\u2019s outcome shapes the scores "
                + "of the others.";
        }

        var minimum = protocol.Reporting.MinimumCell;
        var withheld = minimum > 1 ? $", and withheld it with fewer than {minimum} patients of an outcome" : "";
        return $"{text} The variance of the noise was added. Each hospital calculated its own result on its own patients{withheld}.";
    }

    public static string DescribeComparisons(StudyProtocol protocol, string metric)
    {
        if (protocol.IsEvaluation)
        {
            return $"The main result is the {metric} over all patients. The figure within hospitals is a mean over hospitals, each "
                + $"weighted by {FigureNotes.DescribeWeight(protocol.Task)}.";
        }

        var main = protocol.Plan.Groups.Further.IsEmpty
            ? $"The main result is the {metric} over the test patients of all training hospitals"
            : $"The main result is the {metric} of the released model over the held-out patients";
        if (protocol.Plan.CoversTests)
            return $"{main}.";
        if (!protocol.Plan.Groups.Further.IsEmpty)
            main += ". Verdicts rest on the training patients";

        var seed = protocol.Seeds.Length > 1 ? $", under seed {protocol.Seeds.Min()}" : "";
        var text = $"{main}{seed}. Figures within hospitals, and differences between models, are means over hospitals, each weighted by "
            + $"{FigureNotes.DescribeWeight(protocol.Task)}.{FigureNotes.DescribeCentring(protocol.Task)}";
        if (protocol.Baselines.Local)
        {
            var isByFold = protocol is { Split: CrossValidation, Task: not RegressionTask };
            var pairs = isByFold ? "; this comparison uses pairs of the same fold" : "";
            text += $" Every hospital with {FigureNotes.DescribeOwnModel(protocol)} also trained a model of its own{pairs}.";
        }

        var margin = protocol.Reporting.Verdict?.Margin;
        var nonInferiority = margin is null ? "" : $", and not inferior to own models if it lies above \u2212{margin}";
        return $"{text} By a rule fixed beforehand, a model is called better or worse if the interval of the difference excludes "
            + $"0{nonInferiority}.";
    }

    /// <summary>Describes the ratios, risk groups and subgroups, a paragraph for those that the study has.</summary>
    public static IEnumerable<string> DescribeEffects(StudyProtocol protocol)
    {
        var plan = protocol.Plan.Methods[0].Tally!.Effects;
        if (!plan.Alone.IsEmpty)
            yield return DescribeRatios(protocol, plan.HasSlideScore);
        if (protocol.Plan.Methods[0].Tally!.SlideGain is not null)
            yield return DescribeGain(protocol.Task);
        if (plan.RiskGroups is { } groups)
        {
            yield return $"Patients were divided into {groups.Count} groups by their standardised predicted risk, at quantiles of the "
                + "normal distribution. Survival was estimated by the actuarial form of the Kaplan-Meier method, and compared by a "
                + "log-rank test stratified by hospital.";
        }

        if (protocol.Analyses!.Subgroups is { } subgroups)
        {
            var variables = ReportFormat.List([.. subgroups.Select(group => group.Variable)]);
            yield return $"Subgroups by {variables} were specified in the protocol, and were not tested for differences.";
        }
    }

    /// <summary>Describes how the small regressions and the life table follow from totals.</summary>
    public static string DescribeFits(StudyProtocol protocol)
    {
        var strata = protocol.Task is SurvivalTask
            ? "Each hospital formed its own risk sets, with Breslow\u2019s rule for ties. The intervals of survival follow "
                + "Greenwood\u2019s formula on the logarithmic scale."
            : $"Each hospital had its own intercept; one with fewer than {Stratum.MinForIntercept} patients contributed its conditional "
                + "likelihood.";
        var text = $"Scores were standardised {DescribeStandardisation(protocol)}. In regressions they were clipped at {FoldScale.Bound} "
            + $"standard deviations, and numbers at {FoldScale.Bound} declared spreads from their typical value. {strata} Coefficients "
            + $"follow from {StratifiedFit.Steps} Newton steps on summed gradients and information matrices, and have Wald intervals.";
        if (!protocol.Plan.HasTotals || (protocol.MainSites.Length < protocol.Sites.Length && !protocol.Plan.HasFullTally))
            text += " A hospital outside a masked sum took these steps alone, and such estimates were combined by their information.";
        return text;
    }

    private static string DescribeGain(TaskSpec task)
    {
        var regression = task switch
        {
            SurvivalTask => "Cox regression",
            RegressionTask => "linear regression",
            MulticlassTask => "logistic regression for each class against the others (with Bonferroni\u2019s correction)",
            _ => "logistic regression",
        };
        return $"Whether the slides add was tested by a {regression}, stratified by hospital, on the standardised output of the model "
            + "without its clinical part. It was adjusted for the out-of-fold score of the clinical data, and for the part of the slide "
            + "score that all clinical variables predict in a ridge regression.";
    }

    private static string DescribeOverall(TaskSpec task)
    {
        if (task is RegressionTask)
        {
            return "Outcomes and predictions were clipped at five declared spreads. The interval of R\u00B2 follows from the infinitesimal "
                + "jackknife.";
        }

        return "Patients were counted by outcome and range of score, and each was then compared with that table, which removes the error "
            + "of ranges and noise to the first order. The interval is a score interval (Newcombe 2006) with the variance of Hanley and "
            + "McNeil (1982) or, where it is larger, of DeLong et al. (1988). Proportions have Wilson intervals.";
    }

    private static string DescribeRatios(StudyProtocol protocol, bool hasSlideScore)
    {
        var terms = protocol.Analyses!.AdjustFor!.Value;
        if (hasSlideScore)
            terms = terms.Insert(0, "the slide score");

        var ratio = ReportFormat.Capital(ReportFormat.RatioName(protocol.Task));
        var regression = protocol.Task is SurvivalTask ? "Cox" : "logistic";
        var adjusted = terms.Length > 1 ? "alone and adjusted for each other, " : "";
        var text = $"{ratio}s of {ReportFormat.List(terms)} were estimated by {regression} regression, stratified by hospital, "
            + $"{adjusted}among patients with known values.";
        if (hasSlideScore)
            text += " The slide score was the model\u2019s output without its clinical part, standardised to a standard deviation of 1.";
        return text;
    }

    private static string DescribeStandardisation(StudyProtocol protocol)
    {
        if (!protocol.Plan.HasTotals)
            return "in each hospital";
        return protocol.Split is CrossValidation ? "in each fold" : "over all test patients";
    }
}
