namespace Lamella.Evidence;

/// <summary>Shows the study's model, and the hospital's own, at each hospital.</summary>
internal static class SitesSection
{
    public static XElement Build(ReportView view)
    {
        var hospitals = view.Protocol.Sites.OrderBy(site => site.Id).Select(site => Describe(view, site)).Where(one => one.Rows.Count > 0);
        var byResult = hospitals.ToLookup(hospital => hospital.Rows[0].Estimate is not null);
        return Section(
            "sites",
            "Results at each hospital",
            BuildFigure(view, [.. byResult[true]]),
            NameSmall(view, [.. byResult[false]]),
            new ModelsByHospital(view).Build());
    }

    private static ForestGroup Describe(ReportView view, SiteSpec site)
    {
        var rows = new List<ForestRow>();
        if (view.FindMain(PatientScope.At(site.Id)) is { } main)
            rows.Add(ForestRow.Of(view.ArmName(view.MainArm), main) with { Note = main.Patients.ToString("#,0;;withheld") });
        if (view.Figures.Find(ArmId.OwnModel(site.Id), PatientScope.At(site.Id)) is { } own)
            rows.Add(ForestRow.Of("Its own model", own) with { Kind = "local" });

        var mark = site.Role == SiteRole.External && !view.Setting.IsTest ? " (external)" : "";
        return new ForestGroup(view.SiteName(site.Id.Value) + mark, rows);
    }

    private static XElement BuildFigure(ReportView view, List<ForestGroup> hospitals)
    {
        if (hospitals.Count == 0)
            return El("p", "No results by hospital can be shown.");

        var legend = view.Setting.IsTest
            ? " Line: 95 % interval."
            : " Line: 95 % interval over patients. \u201CIts own model\u201D was trained on that hospital alone. Hospitals differ in their "
                + "patients, so compare models within a hospital.";
        if (view.Protocol.Split is CrossValidation && !ScopeScores.JoinsFolds(view.Protocol))
            legend += " A training hospital\u2019s figure is its mean over the folds, and can differ from that of all its predictions.";
        if (view.Protocol.Split is CrossValidation { TestSet: true } && view.Protocol.Plan.Methods[0].TestsTrainingPatients)
            legend += " Hospitals that trained are shown with their cross-validated patients.";
        if (view.IsSimulated && view.Hospitals.Any(site => view.Protocol.Plan.HasGuarantee(site.Id)))
            legend += " These figures are exact. Outside a simulation, a hospital with differential privacy has none.";
        if (hospitals.Exists(hospital => hospital.Rows.Any(row => row.Estimate is null)))
            legend += $" Withheld: an outcome group has fewer than {view.Protocol.Reporting.MinimumCell} test patients.";

        var title = $"{view.MetricName} by hospital";
        return Figure(ForestPlot.OfMetric(view, notes: "Test patients").Draw("forest", title, hospitals), El("b", $"{title}."), legend);
    }

    private static XElement? NameSmall(ReportView view, List<ForestGroup> small)
    {
        if (small.Count == 0)
            return null;
        if (view.OmitsHospitals)
            return El("p", FigureNotes.PrivateHospitals);

        var names = string.Join("; ", small.Select(hospital => hospital.Head));
        if (view.Findings.Clearance is not { } clearance)
        {
            if (view.IsLocal && view.Setting.IsTest)
                return El("p", $"These hospitals have no result, because they lack patients with one of the outcomes: {names}.");
            if (view.IsLocal)
                return El("p", $"These hospitals have no result, because the patients of a fold never differ in outcome: {names}.");

            var cell = Math.Max(1, view.Protocol.Reporting.MinimumCell);
            return El("p", $"These hospitals have fewer than {cell} patients of an outcome, and so no result of their own: {names}.");
        }

        var members = view.IsLocal ? "project" : "consortium";
        var more = clearance.HasMembersReport ? $" Members of the {members} find more in {FileAudiences.MembersReport}." : "";
        return El("p", $"These hospitals have no public result: {names}. A result is withheld if it would describe a small group of "
            + $"patients, directly or by subtraction.{more}");
    }
}
