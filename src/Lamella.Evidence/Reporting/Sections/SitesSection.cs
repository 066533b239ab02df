namespace Lamella.Evidence;

/// <summary>Shows the main arms at each hospital.</summary>
internal static class SitesSection
{
    /// <summary>Fewer hospitals say nothing about a further one.</summary>
    private const int MinHospitals = 3;

    public static XElement Build(ReportView view)
    {
        var scopes = view.Scopes().Select(scope => new ScopeRows(scope.Name, [.. ListRows(view, scope.Scope)]));
        var groups = scopes.Where(group => group.Rows.Length > 0).ToList();
        var small = view.Layout.PlotsSmallHospitals ? [] : groups.FindAll(group => group.Rows[0].Summary.Mean is null);
        var subgroups = view.Protocol.Analyses is null ? SubgroupTable.Build(view) : null;
        subgroups?.Add(At("id", "groups"));
        return Section(
            "sites",
            "Results at each hospital",
            BuildFigure(view, [.. groups.Except(small)]),
            NameSmallHospitals(view, small),
            EstimateNext(view),
            BuildFineTuned(view),
            subgroups);
    }

    private static IEnumerable<(string Label, ArmSummary Summary)> ListRows(ReportView view, string scope)
    {
        var site = ScopeNames.SiteOf(scope);
        foreach (var (arm, strategy) in view.Layout.ListArmsByHospital(view))
        {
            var isOwn = arm == ArmNames.OwnModels && site is not null;
            var summary = view.Summary(isOwn ? ArmNames.Local(new SiteId(site!)) : arm, strategy, scope);
            if (summary is not null)
                yield return (isOwn ? "Its own model" : view.ArmName(arm, strategy), summary);
        }
    }

    private static XElement BuildFigure(ReportView view, List<ScopeRows> groups)
    {
        if (groups.Count == 0)
            return El("p", "No results by hospital can be shown.");

        var legend = view.Protocol.Texts.Findings.ExplainHospitalsPlot(view);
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
        if (view.Model.Deployment is not null && view.Protocol.Texts.Findings.FindOmission(FigureKind.Hospital) is { } omission)
            return El("p", omission);
        if (view.Model.Withheld is not null)
        {
            var more = view.Model.Withheld.IsEmpty ? "" : $" Members of the consortium find more in {FileAudiences.MembersReport}.";
            return El("p", $"These hospitals have no public result: {string.Join("; ", small.Select(group => group.Name))}. A result is "
                + "withheld if it would describe a small group of patients, directly or by subtraction." + more);
        }

        return El("p", $"These hospitals have fewer than {Math.Max(1, view.Protocol.Reporting.MinimumCell)} patients of an outcome, and so "
            + $"no result of their own: {string.Join("; ", small.Select(group => group.Name))}.");
    }

    /// <summary>Says what to expect in a hospital that did not take part. It rests on an assumption, so the summary omits it.</summary>
    private static XElement? EstimateNext(ReportView view)
    {
        var hasLeftOut = view.Summary(ArmNames.LeftOut, view.Main, ScopeNames.MeanOfSites) is not null;
        var hospitals = ListEstimates(view, hasLeftOut ? ArmNames.LeftOut : ArmNames.Federated).ToList();
        if (view.Metric is not (MetricNames.Auc or MetricNames.CIndex) || hospitals.Count < MinHospitals)
            return null;

        var next = NextHospital.Of(hospitals);
        var text = $"Estimated {view.MetricName} in a hospital that did not take part: {ReportFormat.Value(next.Mean)} (95 % prediction "
            + $"interval {ReportFormat.Range(next.Low, next.High)}). This was not measured: how much hospitals differ is assumed from "
            + "published models of cardiovascular disease; models of slides may differ more.";
        if (!hasLeftOut && !view.Protocol.IsEvaluation)
            text += " It is estimated from hospitals that also trained the model, so it may be too high.";
        return El("p", text);
    }

    /// <summary>Lists each hospital's metric with its variance over patients, both averaged over seeds.</summary>
    private static IEnumerable<(double Value, double Variance)> ListEstimates(ReportView view, string arm)
    {
        // A few patients cannot say how well a hospital is served, nor how much hospitals differ.
        var answered = view.OwnModels.Where(c => c.Scope != ScopeNames.MeanOfSites && c.Verdict is not null).Select(c => c.Scope!);
        foreach (var scope in view.Protocol.IsEvaluation ? view.Protocol.MainSites.Select(ScopeNames.Site) : answered)
        {
            var seeds = view.ListRuns(arm, view.Main).Select(run => run.FindMetric(scope, view.Metric)).ToList();
            if (seeds.Count == 0 || seeds.Exists(seed => seed is not { Value: not null, Low: not null, High: not null }))
                continue;

            // A 95 % interval is 2 * 1.96 standard errors wide.
            var variance = seeds.Average(seed => Math.Pow((seed!.High!.Value - seed.Low!.Value) / (2 * Interval.Z95), 2));
            if (variance > 0)
                yield return (seeds.Average(seed => seed!.Value!.Value), variance);
        }
    }

    /// <summary>Shows what further training at each hospital changes; null if the study did without.</summary>
    private static XElement? BuildFineTuned(ReportView view)
    {
        var rows = new List<object?[]>();
        var hospitals = view.Scopes().Where(scope => ScopeNames.SiteOf(scope.Scope) is not null);
        foreach (var (scope, name) in hospitals.Prepend((ScopeNames.MeanOfSites, "Mean of the hospitals")))
        {
            var federated = view.Summary(ArmNames.Federated, view.Main, scope)?.Mean;
            var tuned = view.Summary(ArmNames.FineTuned, view.Main, scope)?.Mean;
            if (federated is not null && tuned is not null)
                rows.Add([name, ReportFormat.Value(federated), ReportFormat.Value(tuned), ReportFormat.Difference(tuned - federated)]);
        }

        if (rows.Count == 0)
            return null;

        var caption = $"{view.MetricName} of the federated model, and after each hospital had adapted it to its own training patients. "
            + "Each hospital tested its own.";
        return Table(caption, ["Hospital", "Federated", "Adapted", "Difference"], rows);
    }
}
