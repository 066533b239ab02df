namespace Lamella.Evidence;

/// <summary>A cohort that has tested a study's finished model on the same computer.</summary>
/// <param name="Figure">The model's figure on this cohort alone; null if it is undefined.</param>
internal sealed record TestedCohort(SiteId Name, int Patients, Estimate? Figure);

/// <summary>Describes the cohorts that were added to a study after its training.</summary>
internal static class CohortText
{
    public static IEnumerable<string> DescribeDesign(ReportModel report)
    {
        if (report.Cohorts.IsEmpty)
            yield break;

        var names = ReportFormat.List([.. report.Cohorts.Select(cohort => ReportFormat.Quote(cohort.Name.Value))]);
        var patients = ReportFormat.Count(report.Cohorts.Sum(cohort => cohort.Patients), "further patient");
        var cohorts = ReportFormat.Count(report.Cohorts.Length, "external cohort");
        yield return $"After the training, the finished models were tested on {patients} of {cohorts} ({names}). Patients whose slides "
            + "had trained them were left out, and a missing value counted as average. These figures were calculated from each "
            + "patient\u2019s prediction.";
    }

    /// <summary>Gives each cohort's own figure, unless the headline is that figure.</summary>
    public static ReportAnswer? AddTo(ReportAnswer? accuracy, ReportModel report)
    {
        var isInHeadline = report.Protocol.AddedCohorts.Length == 1;
        if (accuracy is null || report.Cohorts.IsEmpty || isInHeadline)
            return accuracy;

        var metric = ReportFormat.Metric(report.Figures.Metric);
        var sentences = report.Cohorts.Select(cohort => Describe(cohort, metric));
        if (!report.Protocol.AddedCohorts.IsEmpty)
            sentences = sentences.Prepend($"The external cohort pools {report.Cohorts.Length} cohorts.");
        return accuracy with { Sentences = [.. accuracy.Sentences, string.Join(' ', sentences)] };
    }

    private static string Describe(TestedCohort cohort, string metric)
    {
        var patients = $"the {ReportFormat.Count(cohort.Patients, "patient")} of {ReportFormat.Quote(cohort.Name.Value)}";
        if (cohort.Figure is not { } figure)
            return $"No two of {patients} differ in outcome.";

        var interval = figure.GetMetricInterval();
        var shown = ReportFormat.WithInterval(new MeanInterval(figure.Value, interval.Low, interval.High), ReportFormat.Value);
        return $"On {patients}, the model reached {metric} {shown}.";
    }
}
