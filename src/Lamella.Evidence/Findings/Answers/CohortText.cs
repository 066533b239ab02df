namespace Lamella.Evidence;

/// <summary>Describes the cohorts that were added to a study after its training.</summary>
internal static class CohortText
{
    public static IEnumerable<string> DescribeDesign(ReportView view)
    {
        if (view.Course.Cohorts.IsEmpty)
            yield break;

        var names = ReportFormat.List([.. view.Course.Cohorts.Select(cohort => ReportFormat.Quote(cohort.Name.Value))]);
        var patients = ReportFormat.Count(view.Course.Cohorts.Sum(cohort => cohort.Patients), "further patient");
        var cohorts = ReportFormat.Count(view.Course.Cohorts.Length, "external cohort");
        yield return $"After the training, the finished models were tested on {patients} of {cohorts} ({names}). Patients whose slides "
            + "had trained them were left out, and a missing value counted as average. These figures were calculated from each "
            + "patient\u2019s prediction.";
        if (view.Findings.Groups.Any(group => group is { IsOfAddedCohorts: true, Totals.Hospitals: > 1 }))
            yield return "Gains and ratios compare only patients of the same hospital, and a cohort that names none counts as one.";
    }

    /// <summary>Gets the words before a warning about a cohort's data.</summary>
    public static string Introduce(SiteId cohort) => $"In the external cohort {ReportFormat.Quote(cohort.Value)}: ";

    /// <summary>Gives each cohort's own figure, unless the headline is that figure.</summary>
    public static ReportAnswer? AddTo(ReportAnswer? accuracy, ReportView view)
    {
        var isInHeadline = view.Protocol.AddedCohorts.Length == 1;
        if (accuracy is null || view.Course.Cohorts.IsEmpty || isInHeadline)
            return accuracy;

        var sentences = view.Course.Cohorts.Select(cohort => Describe(cohort, view.MetricName));
        if (!view.Protocol.AddedCohorts.IsEmpty)
            sentences = sentences.Prepend($"The external cohort pools {view.Course.Cohorts.Length} cohorts.");
        return accuracy with { Sentences = [.. accuracy.Sentences, string.Join(' ', sentences)] };
    }

    private static string Describe(TestedCohort cohort, string metric)
    {
        var patients = $"the {ReportFormat.Count(cohort.Patients, "patient")} of {ReportFormat.Quote(cohort.Name.Value)}";
        if (cohort.Figure is not { } figure)
            return $"No two of {patients} differ in outcome.";
        return $"On {patients}, the model reached {metric} {ReportFormat.WithInterval(figure, ReportFormat.Value)}.";
    }
}
