namespace Lamella.Simulation;

/// <summary>Tells a researcher before a study what is withheld because of hospitals below the smallest cell.</summary>
internal static class ExactTotalsNotes
{
    /// <param name="cohorts">The cohorts that are at hand.</param>
    public static IEnumerable<string> List(StudyProtocol protocol, IReadOnlyList<Cohort> cohorts) =>
        protocol.Plan.Groups.Exact.Select(group => DescribeSmallHospitals(protocol, cohorts, group)).OfType<string>();

    private static string? DescribeSmallHospitals(StudyProtocol protocol, IReadOnlyList<Cohort> cohorts, PatientGroup group)
    {
        var sites = protocol.Plan.Groups.ListSites(group);
        var ofGroup = cohorts.IntersectBy(sites, cohort => cohort.Site).ToList();
        var cell = protocol.Reporting.MinimumCell;
        var risk = ExactVote.Forecast(FigureShortage.ListSummed(protocol, ofGroup, group).Select(own => own.Length), cell);
        if (ofGroup.Count < sites.Length || risk == SmallHospitalRisk.None)
            return null;

        var sizes = ofGroup.Select(cohort => (cohort.Site, Patients: FigureShortage.Select(cohort, group).Length));
        var small = sizes.Where(size => size.Patients > 0 && size.Patients < cell).Select(size => size.Site);
        var what = risk == SmallHospitalRisk.WithholdsTotals ? "Warning: The totals" : "The hospitals' own figures";
        return $"{what} of {FigureShortage.NameOf(group)} will be withheld, because subtraction would expose hospitals with fewer than "
            + $"{cell} such patients: {string.Join(", ", small)}. To avoid that, add patients there, or leave these hospitals out.";
    }
}
