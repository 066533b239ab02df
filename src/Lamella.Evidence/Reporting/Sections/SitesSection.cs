namespace Lamella.Evidence;

/// <summary>Shows the main arms at each hospital.</summary>
internal static class SitesSection
{
    /// <summary>Fewer hospitals say nothing about a further one.</summary>
    private const int MinHospitals = 3;

    public static XElement Build(ReportView view)
    {
        var sites = view.Protocol.Sites.OrderBy(site => site.Id);
        var hospitals = sites.Select(site => new ScopeRows(NameWithRole(view, site), [.. ListRows(view, site.Id)]));
        var groups = hospitals.Where(group => group.Rows.Length > 0).ToList();
        var small = groups.FindAll(group => group.Rows[0].Summary.Value is null);
        return Section(
            "sites",
            "Results at each hospital",
            BuildFigure(view, [.. groups.Except(small)]),
            NameSmallHospitals(view, small),
            EstimateNext(view));
    }

    private static string NameWithRole(ReportView view, SiteSpec site) =>
        view.SiteName(site.Id.Value) + (site.Role == SiteRole.External && !view.Setting.IsTest ? " (external)" : "");

    private static IEnumerable<(string Label, ArmFigure Summary)> ListRows(ReportView view, SiteId site)
    {
        if (view.FindMain(PatientScope.At(site)) is { } federated)
            yield return (view.ArmName(view.MainArm), federated);
        if (view.Figures.Find(ArmId.OwnModel(site), PatientScope.At(site)) is { } own)
            yield return ("Its own model", own);
    }

    private static XElement BuildFigure(ReportView view, List<ScopeRows> groups)
    {
        if (groups.Count == 0)
            return El("p", "No results by hospital can be shown.");

        var legend = view.Setting.IsTest
            ? " Line: 95 % interval."
            : " Line: 95 % interval over patients. \u201CIts own model\u201D was trained on that hospital alone. Hospitals differ in their "
                + "patients, so compare models within a hospital.";
        if (view.Protocol.Split is CrossValidation { TestSet: true })
            legend += " Hospitals that trained are shown with their cross-validated patients.";
        if (groups.SelectMany(group => group.Rows).Any(row => row.Summary.Withheld is not null))
            legend += $" Withheld: an outcome group has fewer than {view.Protocol.Reporting.MinimumCell} test patients.";
        return Figure(new HospitalsPlot(view, groups).Draw(), El("b", $"{view.MetricName} by hospital."), legend);
    }

    private static XElement? NameSmallHospitals(ReportView view, List<ScopeRows> small)
    {
        if (small.Count == 0)
            return null;
        if (view.OmitsHospitals)
            return El("p", FigureNotes.PrivateHospitals);
        if (view.Findings.Clearance is { } clearance)
        {
            var more = clearance.HasMembersReport ? $" Members of the consortium find more in {FileAudiences.MembersReport}." : "";
            return El("p", $"These hospitals have no public result: {string.Join("; ", small.Select(group => group.Name))}. A result is "
                + "withheld if it would describe a small group of patients, directly or by subtraction." + more);
        }

        return El("p", $"These hospitals have fewer than {Math.Max(1, view.Protocol.Reporting.MinimumCell)} patients of an outcome, and so "
            + $"no result of their own: {string.Join("; ", small.Select(group => group.Name))}.");
    }

    /// <summary>Says what to expect in a hospital that did not take part. It rests on an assumption, so the summary omits it.</summary>
    private static XElement? EstimateNext(ReportView view)
    {
        var hospitals = ListEstimates(view).ToList();
        if (view.Metric is not (MetricNames.Auc or MetricNames.CIndex) || hospitals.Count < MinHospitals)
            return null;

        var next = NextHospital.Of(hospitals);
        var text = $"Estimated {view.MetricName} in a hospital that did not take part: {ReportFormat.Value(next.Mean)} (95 % prediction "
            + $"interval {ReportFormat.Range(next.Low, next.High)}). This was not measured: how much hospitals differ is assumed from "
            + "published models of cardiovascular disease; models of slides may differ more.";
        return El("p", text);
    }

    /// <summary>Lists each hospital's metric with its variance. One that has trained the model says nothing about a further one.</summary>
    private static IEnumerable<(double Value, double Variance)> ListEstimates(ReportView view)
    {
        foreach (var site in view.Setting.IsTest ? view.Protocol.MainSites : [])
        {
            // A 95 % interval is 2 * 1.96 standard errors wide.
            if (view.FindMain(PatientScope.At(site)) is { Value: { } value, Low: { } low, High: { } high } && high > low)
                yield return (value, Math.Pow((high - low) / (2 * Interval.Z95), 2));
        }
    }
}
