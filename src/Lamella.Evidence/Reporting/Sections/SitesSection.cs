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
        var small = view.Layout.PlotsSmallHospitals ? [] : groups.FindAll(group => group.Rows[0].Summary.Value is null);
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

    private static IEnumerable<(string Label, ArmFigure Summary)> ListRows(ReportView view, PatientScope scope)
    {
        foreach (var arm in view.Layout.ListArmsByHospital(view))
        {
            var isOwn = arm.Kind == ArmKind.OwnModels && scope.Site is not null;
            var summary = view.Figures.Find(isOwn ? ArmId.OwnModel(scope.Site!.Value) : arm, scope);
            if (summary is not null)
                yield return (isOwn ? "Its own model" : view.ArmName(arm), summary);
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
        if (view.Basis.FindOmissionOfHospitals(view.Protocol) is { } omission)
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
        var hasLeftOut = view.FindMain(PatientScope.MeanOfHospitals, ArmKind.LeftOut) is not null;
        var hospitals = ListEstimates(view, hasLeftOut ? ArmKind.LeftOut : ArmKind.Federated).ToList();
        if (view.Metric is not (MetricNames.Auc or MetricNames.CIndex) || hospitals.Count < MinHospitals)
            return null;

        var next = NextHospital.Of(hospitals);
        var text = $"Estimated {view.MetricName} in a hospital that did not take part: {ReportFormat.Value(next.Mean)} (95 % prediction "
            + $"interval {ReportFormat.Range(next.Low, next.High)}). This was not measured: how much hospitals differ is assumed from "
            + "published models of cardiovascular disease; models of slides may differ more.";
        if (!hasLeftOut)
            text += view.Setting.OptimismNote;
        return El("p", text);
    }

    /// <summary>Lists each hospital's metric with its variance over patients, both averaged over seeds.</summary>
    private static IEnumerable<(double Value, double Variance)> ListEstimates(ReportView view, ArmKind kind)
    {
        foreach (var scope in view.Setting.ListAnsweredHospitals(view))
        {
            var seeds = view.ListRuns(view.MainArm with { Kind = kind }).Select(run => run.FindMetric(scope, view.Metric)).ToList();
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
        var hospitals = view.Scopes().Where(scope => scope.Scope.Site is not null);
        foreach (var (scope, name) in hospitals.Prepend((PatientScope.MeanOfHospitals, "Mean of the hospitals")))
        {
            var federated = view.FindMain(scope)?.Value;
            var tuned = view.FindMain(scope, ArmKind.FineTuned)?.Value;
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
