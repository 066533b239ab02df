namespace Lamella.Evidence;

/// <summary>Describes how figures follow from the totals, for the methods of a paper.</summary>
internal static class TallyText
{
    public static string DescribeMainResult(StudyProtocol protocol, string metric) => protocol.Plan.Groups.Further.IsEmpty
        ? $"The main result is the {metric} over the test patients{protocol.Setting.IfSeveral(" of all training hospitals")}"
        : $"The main result is the {metric} of the released model over the held-out patients";

    /// <summary>Names the main result, and the patients on whom verdicts rest.</summary>
    public static string DescribeBasisOfVerdicts(StudyProtocol protocol, string metric)
    {
        var main = DescribeMainResult(protocol, metric);
        if (!protocol.Plan.Groups.Further.IsEmpty)
            main += ". Verdicts rest on the training patients";
        if (!protocol.Plan.Groups.Further.IsEmpty && protocol.Inputs.HasSlidesAndClinical)
            main += "; the slides are said to add only if the held-out patients confirm it";

        var seed = protocol.Seeds.Length > 1 ? $", under seed {protocol.Seeds.Min()}" : "";
        return $"{main}{seed}.";
    }

    /// <summary>Describes how several hospitals compare their models.</summary>
    public static string DescribeComparisons(StudyProtocol protocol, string metric)
    {
        var text = $"{DescribeBasisOfVerdicts(protocol, metric)} Figures within hospitals, and differences between models, are means over "
            + $"hospitals, each weighted by {FigureNotes.DescribeWeight(protocol.Task)}.{FigureNotes.DescribeCentring(protocol.Task)}";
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
    public static IEnumerable<string> DescribeEffects(ReportView view)
    {
        var protocol = view.Protocol;
        var plan = protocol.Plan.Methods[0].Tally!.Effects;
        if (!plan.Alone.IsEmpty)
            yield return DescribeRatios(protocol, plan.HasSlideScore);
        if (protocol.Plan.Methods[0].Tally!.SlideGain is not null)
            yield return DescribeGain(protocol);
        if (plan.RiskGroups is { } groups)
            yield return DescribeRiskGroups(groups.Count, view);
        if (protocol.Analyses!.Subgroups is { } subgroups)
        {
            var variables = ReportFormat.List([.. subgroups.Select(group => group.Variable)]);
            yield return $"Subgroups by {variables} were specified in the protocol, and were not tested for differences.";
        }
    }

    /// <summary>Describes how the small regressions and the life table follow from totals.</summary>
    public static string DescribeFits(StudyProtocol protocol)
    {
        var standardised = protocol.Split is CrossValidation ? "in each fold" : "over all test patients";
        var strata = protocol.Task is SurvivalTask
            ? "Each hospital formed its own risk sets, with Breslow\u2019s rule for ties. The intervals of survival follow "
                + "Greenwood\u2019s formula on the logarithmic scale."
            : $"Each hospital had its own intercept; one with fewer than {Stratum.MinForIntercept} patients contributed its conditional "
                + "likelihood.";
        return $"Scores were standardised {standardised}. In regressions they were clipped at {FoldScale.Bound} "
            + $"standard deviations, and numbers at {FoldScale.Bound} declared spreads from their typical value. {strata} Coefficients "
            + $"follow from {StratifiedFit.Steps} Newton steps on summed gradients and information matrices, and have Wald intervals.";
    }

    private static string DescribeRiskGroups(int count, ReportView view)
    {
        const string ByNormal = "by their standardised predicted risk, at quantiles of the normal distribution";
        const string Actuarial = "the actuarial form of the Kaplan-Meier method";
        var groups = view.Findings.Effects;
        var cuts = groups[0].IsExact ? "of about equal size by their predicted risk" : ByNormal;
        var method = groups[0].HasExactCurves ? $"the Kaplan-Meier method{view.Setting.SurvivalSteps}" : Actuarial;
        var text = $"Patients were divided into {count} groups {cuts}. Survival was estimated by {method}, and compared by a log-rank test"
            + $"{view.Protocol.Setting.IfSeveral(" stratified by hospital")}.";
        if (groups.Any(group => group.Calibration is not null))
            text += " For calibration, each group\u2019s mean predicted survival at one time was compared with that estimate.";
        return text;
    }

    private static string DescribeGain(StudyProtocol protocol)
    {
        var regression = protocol.Task switch
        {
            SurvivalTask => "Cox regression",
            RegressionTask => "linear regression",
            MulticlassTask => "logistic regression for each class against the others (with Bonferroni\u2019s correction)",
            _ => "logistic regression",
        };
        return $"Whether the slides add was tested by a {regression}{protocol.Setting.Stratified}, on the standardised output of the "
            + "model without its clinical part. It was adjusted for the out-of-fold score of the clinical data, and for the part of the "
            + "slide score that all clinical variables predict in a ridge regression.";
    }

    private static string DescribeRatios(StudyProtocol protocol, bool hasSlideScore)
    {
        var terms = protocol.Analyses!.AdjustFor!.Value;
        if (hasSlideScore)
            terms = terms.Insert(0, "the slide score");

        var ratio = ReportFormat.Capital(ReportFormat.RatioName(protocol.Task));
        var regression = protocol.Task is SurvivalTask ? "Cox" : "logistic";
        var adjusted = terms.Length > 1 ? "alone and adjusted for each other, " : "";
        var text = $"{ratio}s of {ReportFormat.List(terms)} were estimated by {regression} regression{protocol.Setting.Stratified}, "
            + $"{adjusted}among patients with known values.";
        if (hasSlideScore)
            text += " The slide score was the model\u2019s output without its clinical part, standardised to a standard deviation of 1.";
        return text;
    }
}
