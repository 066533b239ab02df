namespace Lamella.Simulation;

/// <summary>Tells a researcher before a study which totals will be exact, and why the others will have noise.</summary>
internal static class ExactTotalsNotes
{
    /// <param name="cohorts">The cohorts that are at hand.</param>
    /// <param name="consent">Whether the hospitals' policy allows exact totals.</param>
    public static IEnumerable<string> List(StudyProtocol protocol, IReadOnlyList<Cohort> cohorts, bool consent)
    {
        if (!protocol.Plan.Recipe.PermitsExactTotals)
            yield break;
        if (!consent)
        {
            yield return "The totals will have noise, because the policy does not allow exact ones. For exact counts, each hospital needs "
                + $"'{SiteMetrics.Analyses}' and '{SiteMetrics.ExactTotals}' in the metrics of its policy.";
            yield break;
        }

        var groups = protocol.Plan.Groups.Further.Prepend(protocol.Plan.Groups.Main).ToList();
        var noisy = groups.Select(group => DescribeSmallHospitals(protocol, cohorts, group)).OfType<string>().ToList();
        foreach (var note in noisy)
            yield return note;
        if (noisy.Count == groups.Count)
            yield break;

        yield return $"{(noisy.Count == 0 ? "The" : "The other")} totals will have exact counts, unless a hospital's policy lacks "
            + $"'{SiteMetrics.ExactTotals}' or they differ from an earlier study's by a few patients.";
    }

    private static string? DescribeSmallHospitals(StudyProtocol protocol, IReadOnlyList<Cohort> cohorts, PatientGroup group)
    {
        var sites = protocol.Plan.Groups.ListSites(group);
        var ofGroup = cohorts.IntersectBy(sites, cohort => cohort.Site).ToList();
        var summed = FigureShortage.ListSummed(protocol, ofGroup, group);
        if (ofGroup.Count < sites.Length || !FigureShortage.ExposesSmallHospitals(protocol, summed))
            return null;

        var cell = protocol.Reporting.MinimumCell;
        var sizes = ofGroup.Select(cohort => (cohort.Site, Patients: FigureShortage.Select(cohort, group).Length));
        var small = sizes.Where(size => size.Patients > 0 && size.Patients < cell).Select(size => size.Site);
        return $"The totals of {FigureShortage.NameOf(group)} will have noise, because exact ones would expose hospitals with fewer than "
            + $"{cell} such patients: {string.Join(", ", small)}. For exact counts, add patients there, or leave these hospitals out.";
    }
}
