namespace Lamella.Evidence;

/// <summary>Describes how figures follow from the totals, for the methods of a paper.</summary>
internal static class TallyText
{
    public static string DescribeFigures(StudyProtocol protocol, TalliedFigures figures) =>
        "Figures, curves and tables over all hospitals follow from masked sums, to which the hospitals added Gaussian noise of standard "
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

    public static string DescribeComparisons(ReportView view) =>
        $"The main result is the {view.MetricName} over the test patients of all training hospitals"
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
}
