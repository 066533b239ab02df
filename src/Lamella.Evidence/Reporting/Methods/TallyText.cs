namespace Lamella.Evidence;

/// <summary>Describes how figures follow from the totals, for the methods of a paper.</summary>
internal static class TallyText
{
    public static string DescribeFigures(StudyProtocol protocol, TalliedFigures figures) => protocol.Plan.CoversTests
        ? "Figures and curves follow from masked counts of the test patients by outcome and range of score, with Gaussian noise of "
            + $"standard deviation {figures.Totals.CountNoise:0.0}. The ranges lower the AUC slightly. Its interval is a score interval "
            + "(Newcombe 2006), those of proportions are Wilson\u2019s, and the variance of the noise was added."
        : "Figures, curves and tables over all hospitals follow from masked sums, to which the hospitals added Gaussian noise of standard "
        + $"deviation {figures.Totals.CountNoise:0.0} on counts and {figures.Totals.SumNoise:0.00} on other sums. "
        + (protocol.Task is RegressionTask
            ? "Outcomes and predictions were clipped at five declared spreads. The interval of R\u00B2 follows from the infinitesimal "
            + "jackknife. "
            : "Patients were counted by outcome and range of score, and each was then compared with that table, which removes the error "
                + "of ranges and noise to the first order. The interval is a score interval (Newcombe 2006) with the variance of Hanley "
                + "and McNeil (1982) or, where it is larger, of DeLong et al. (1988). Proportions have Wilson intervals. ")
        + (figures.Overlap > 1 ? "Variances over patients were doubled, because in a cross-validation each patient\u2019s outcome shapes "
            + "the scores of the others. " : "")
        + "The variance of the noise was added. Each hospital calculated its own result on its own patients"
        + (protocol.Reporting.MinimumCell > 1
        ? $", and withheld it with fewer than {protocol.Reporting.MinimumCell} patients of an outcome." : ".");

    public static string DescribeComparisons(ReportView view) => view.Protocol.Plan.CoversTests
        ? $"The main result is the {view.MetricName} over the test patients of all training hospitals."
        : $"The main result is the {view.MetricName} over the test patients of all training hospitals"
        + (view.Protocol.Seeds.Length > 1 ? $", under seed {view.Protocol.Seeds.Min()}. " : ". ")
        + "Figures within hospitals, and differences between models, are means over hospitals, each weighted by "
        + (view.Protocol.Task is RegressionTask ? "the variation of its outcomes. "
        : "its comparable pairs over its patients (van Elteren 1960). ")
        + (!view.Protocol.Baselines.Local ? ""
        : $"Every hospital with {TalliedVerdict.DescribeOwnModel(view.Protocol)} also trained a model of its own"
            + (view.Protocol is { Split: CrossValidation, Task: not RegressionTask } ? "; this comparison uses pairs of the same fold. "
            : ". "))
        + "By a rule fixed beforehand, a model is called better or worse if the interval of the difference excludes 0"
        + (view.Protocol.Reporting.Verdict?.Margin is { } margin ? $", and not inferior to own models if it lies above \u2212{margin}."
        : ".");

    /// <summary>Describes the ratios, risk groups and subgroups, a paragraph for those that the study has.</summary>
    public static IEnumerable<string> DescribeEffects(StudyProtocol protocol)
    {
        var (plan, analyses, isSurvival) = (protocol.Plan.Methods[0].Tally!.Effects, protocol.Analyses!, protocol.Task is SurvivalTask);
        string[] terms = [.. plan.HasSlideScore ? ["the slide score"] : Array.Empty<string>(), .. analyses.AdjustFor ?? []];
        if (terms.Length > 0)
            yield return $"{(isSurvival ? "Hazard" : "Odds")} ratios of {ReportFormat.List(terms)} were estimated by "
                + $"{(isSurvival ? "Cox" : "logistic")} regression, "
                + $"stratified by hospital, {(terms.Length > 1 ? "alone and adjusted for each other, " : "")}among patients with known "
                + "values."
                + (plan.HasSlideScore ? " The slide score was the model\u2019s output without its clinical part, standardised to a "
                + "standard deviation of 1." : "");
        if (plan.RiskGroups is { } groups)
            yield return $"Patients were divided into {groups.Count} groups by their standardised predicted risk, at quantiles of the "
                + "normal distribution. Survival was estimated by the actuarial form of the Kaplan-Meier method, and compared by a "
                + "log-rank test stratified by hospital.";
        if (analyses.Subgroups is { } subgroups)
            yield return $"Subgroups by {ReportFormat.List([.. subgroups.Select(group => group.Variable)])} were specified in the "
                + "protocol, and were not tested for differences.";
    }

    /// <summary>Describes how the small regressions and the life table follow from totals.</summary>
    public static string DescribeFits(StudyProtocol protocol) =>
        "Scores were standardised "
        + (!protocol.Plan.HasTotals ? "in each hospital. " : protocol.Split is CrossValidation ? "in each fold. "
        : "over all test patients. ")
        + $"In regressions they were clipped at {FoldScale.Bound} standard deviations, and numbers at {FoldScale.Bound} declared spreads "
        + "from their typical value. "
        + (protocol.Task is SurvivalTask
            ? "Each hospital formed its own risk sets, with Breslow\u2019s rule for ties. The intervals of survival follow "
                + "Greenwood\u2019s formula on the logarithmic scale. "
            : $"Each hospital had its own intercept; one with fewer than {Stratum.MinForIntercept} patients contributed its conditional "
            + "likelihood. ")
        + $"Coefficients follow from {StratifiedFit.Steps} Newton steps on summed gradients and information matrices, and have Wald "
        + "intervals."
        + (protocol.Plan.HasTotals && protocol.MainSites.Length == protocol.Sites.Length ? ""
            : " A hospital outside a masked sum took these steps alone, and such estimates were combined by their information.");
}
