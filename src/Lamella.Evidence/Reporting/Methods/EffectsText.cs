namespace Lamella.Evidence;

/// <summary>Describes the regressions behind ratios, risk groups and subgroups, for the methods of a paper.</summary>
internal static class EffectsText
{
    /// <summary>Describes the ratios, risk groups and subgroups, a paragraph for those that the study has.</summary>
    public static IEnumerable<string> Describe(ReportView view)
    {
        if (view.Findings.Effects.IsEmpty)
            yield break;

        var protocol = view.Protocol;
        var plan = view.TallyPlan.Effects;
        if (!plan.Alone.IsEmpty)
            yield return DescribeRatios(protocol, plan.HasSlideScore);
        if (view.TallyPlan.SlideGain is not null)
            yield return DescribeGain(protocol);
        if (plan.RiskGroups is { } groups)
            yield return DescribeRiskGroups(groups.Count, view);
        if (protocol.Analyses!.Subgroups is { } subgroups)
        {
            var variables = ReportFormat.List([.. subgroups.Select(group => group.Variable)]);
            yield return $"Subgroups by {variables} are named in the protocol, and were not tested for differences.";
        }
    }

    /// <summary>Describes how the small regressions and the life table follow from totals.</summary>
    public static string DescribeFits(ReportView view)
    {
        var protocol = view.Protocol;
        var clipping = $"In regressions they were clipped at {FoldScale.Bound} standard deviations, and numbers at {FoldScale.Bound} "
            + "declared spreads from their typical value.";
        if (view.IsLocal)
        {
            var likelihood = protocol.Task is SurvivalTask
                ? "Ties followed Breslow\u2019s rule. The intervals of survival follow Greenwood\u2019s formula on the log-log scale."
                : $"A regression on fewer than {Stratum.MinForIntercept} patients used the conditional likelihood.";
            var where = protocol.Split is CrossValidation ? " in each fold" : "";
            return $"Scores were standardised{where}. {clipping} {likelihood} Coefficients have Wald intervals.";
        }

        var standardised = protocol.Split is CrossValidation ? "in each fold" : "over all test patients";
        var strata = protocol.Task is SurvivalTask
            ? "Each hospital formed its own risk sets, with Breslow\u2019s rule for ties. The intervals of survival follow "
                + "Greenwood\u2019s formula on the logarithmic scale."
            : $"Each hospital had its own intercept; one with fewer than {Stratum.MinForIntercept} patients contributed its conditional "
                + "likelihood.";
        return $"Scores were standardised {standardised}. {clipping} {strata} Coefficients follow from {StratifiedFit.Steps} Newton steps "
            + "on summed gradients and information matrices, and have Wald intervals.";
    }

    private static string DescribeRiskGroups(int count, ReportView view)
    {
        const string ByNormal = "by their standardised predicted risk, at quantiles of the normal distribution";
        const string Actuarial = "the actuarial form of the Kaplan-Meier method";
        var groups = view.Findings.Effects;
        var cuts = groups[0].IsExact ? "of about equal size by their predicted risk" : ByNormal;
        var method = groups[0].HasExactCurves ? $"the Kaplan-Meier method{(view.IsLocal ? "" : " on short intervals")}" : Actuarial;
        var text = $"Patients were divided into {count} groups {cuts}.";
        if (view.Protocol.IsEvaluation && groups[0].RiskCuts is not null)
            text = $"Patients were divided into {count} risk groups at the cut-offs that were fixed when the model was developed.";
        else if (groups.Any(group => group.RiskCuts is null))
            text += " The patients who only tested the model were cut again, which validates no cut-off.";
        else if (groups.Length > 1)
            text += " The same cut-offs divided the patients who only tested the model.";
        text += $" Survival was estimated by {method}, and compared by a log-rank test{view.Setting.IfSeveral(" stratified by hospital")}.";
        if (groups[0].HasExactCurves && groups.Any(group => group is { HasExactCurves: false, Curves.IsEmpty: false }))
            text += $" Held-out patients got {Actuarial}.";
        if (groups.Any(group => group.Calibration is not null))
            text += " For calibration, each group\u2019s mean predicted survival at one time was compared with that estimate.";
        if (groups.Any(group => !group.AucByTime.IsEmpty))
            text += " The AUC at fixed times was cumulative/dynamic, with inverse probability of censoring weights.";
        if (groups.Any(group => !group.HazardTests.IsEmpty))
            text += " Proportional hazards were tested by the method of Grambsch and Therneau, on the Kaplan-Meier scale of time.";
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
        if (hasSlideScore && protocol.Plan.Methods[0].Tally!.SlideGain is not null)
            text += " Among the training patients, the adjusted ratio of the slide score is that of the next paragraph.";
        if (hasSlideScore)
            text += " The slide score was the model\u2019s output without its clinical part, standardised to a standard deviation of 1.";
        return text;
    }
}
