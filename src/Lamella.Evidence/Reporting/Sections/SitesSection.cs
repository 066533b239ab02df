namespace Lamella.Evidence;

/// <summary>Shows the main arms at each hospital as a forest plot.</summary>
internal static class SitesSection
{
    private const double RowHeight = 21, GroupGap = 16;

    /// <summary>Fewer hospitals say nothing about a further one.</summary>
    private const int MinHospitals = 3;

    private static readonly Layout Wide = new("forest", Width: 720, Left: 250, Right: 560, Above: 0, MaxName: 70),
        Narrow = new("forest-narrow", Width: 350, Left: 22, Right: 334, Above: 15, MaxName: 26);

    public static XElement Build(ReportView view)
    {
        var groups = view.Scopes().Select(s => (s.Name, s.Scope, Rows: Rows(view, s.Scope).ToArray()))
            .Where(g => g.Rows.Length > 0).ToArray();

        // Most of many hospitals are too small for a result of their own.
        var withheld = view.Model.Figures is null ? [] : Array.FindAll(groups, g => g.Rows[0].Summary.Mean is null);
        groups = [.. groups.Except(withheld)];
        return Section(
            "sites",
            "Results at each hospital",
            groups.Length == 0
                ? El("p", "No results by hospital can be shown.")
                : Figure(
                    Svg.FitScreen(Plot(view, groups, Wide), Plot(view, groups, Narrow)),
                    El("b", $"{view.MetricName} by hospital."),
                    Legend(view),
                    groups.Any(g => g.Rows.Any(r => r.Summary.Withheld is not null))
                        ? $" Withheld: an outcome group has fewer than {view.Protocol.Reporting.MinimumCell} test patients." : null),
            withheld.Length == 0 ? null
                : El("p", $"These hospitals have fewer than {Math.Max(1, view.Protocol.Reporting.MinimumCell)} patients "
                + $"of an outcome, and so no result of their own: {string.Join("; ", withheld.Select(g => g.Name))}."),
            EstimateNext(view),
            FineTuned(view),
            view.Protocol.Analyses is null ? SubgroupTable.Build(view) : null);
    }

    /// <summary>Says what to expect in a hospital that did not take part. It rests on an assumption, so the summary omits it.</summary>
    private static XElement? EstimateNext(ReportView view)
    {
        // A few patients cannot say how well a hospital is served, nor how much hospitals differ.
        var isNew = view.Protocol.IsEvaluation;
        var hasLeftOut = view.Summary(ArmNames.LeftOut, view.Main, ScopeNames.MeanOfSites) is not null;
        var hospitals = (isNew ? view.Protocol.MainSites.Select(ScopeNames.Site)
            : view.OwnModels.Where(c => c.Scope != ScopeNames.MeanOfSites && c.Verdict is not null).Select(c => c.Scope!))
            .Select(scope => view.FederatedAt(scope, hasLeftOut ? ArmNames.LeftOut : ArmNames.Federated))
            .OfType<(double Value, double Variance)>().Where(h => h.Variance > 0).ToList();
        if (view.Metric is not (MetricNames.Auc or MetricNames.CIndex) || hospitals.Count < MinHospitals)
            return null;
        var next = NextHospital.Of(hospitals);
        return El("p", $"Estimated {view.MetricName} in a hospital that did not take part: {ReportFormat.Value(next.Mean)} (95 % "
            + $"prediction interval {ReportFormat.Range(next.Low, next.High)}). This was not measured: how much hospitals differ is "
            + "assumed from published models of cardiovascular disease; models of slides may differ more."
            + (hasLeftOut || isNew ? "" : " It is estimated from hospitals that also trained the model, so it may be too high."));
    }

    /// <summary>Shows what further training at each hospital changes; null if the study did without.</summary>
    private static XElement? FineTuned(ReportView view)
    {
        var rows = from scope in view.Scopes().Skip(1).Prepend((Scope: ScopeNames.MeanOfSites, Name: "Mean of the hospitals"))
                   let federated = view.Summary(ArmNames.Federated, view.Main, scope.Scope)?.Mean
                   let tuned = view.Summary(ArmNames.FineTuned, view.Main, scope.Scope)?.Mean
                   where federated is not null && tuned is not null
                   select (object?[])[scope.Name, ReportFormat.Value(federated), ReportFormat.Value(tuned),
                       ReportFormat.Difference(tuned - federated)];
        return rows.Any() ? Table($"{view.MetricName} of the federated model, and after each hospital had adapted it to its own training "
            + "patients. Each hospital tested its own.", ["Hospital", "Federated", "Adapted", "Difference"], rows) : null;
    }

    private static string Legend(ReportView view) =>
        view.Basis.Words.SitesLegend;

    private static IEnumerable<(string Label, ArmSummary Summary)> Rows(ReportView view, string scope)
    {
        foreach (var (arm, strategy) in view.Model.Figures is null ? view.MainArms()
            : [(ArmNames.Federated, view.Main), (ArmNames.OwnModels, null)])
        {
            var isLocal = ReportView.Kind(arm) == "local";
            if (isLocal && ScopeNames.SiteOf(scope) is { } site)
            {
                if (view.Model.Comparisons.Summaries.FirstOrDefault(s => s.Scope == scope && ArmNames.SiteOf(s.Arm) == site) is { } own)
                    yield return ("Its own model", own);
                continue;
            }

            if (view.Summary(arm, strategy, scope) is { } summary)
                yield return (view.ArmName(arm, strategy), summary);
        }
    }

    private static XElement Plot(ReportView view, (string Name, string Scope, (string Label, ArmSummary Summary)[] Rows)[] groups,
        Layout layout)
    {
        var (id, width, left, right, above, maxName) = layout;
        var values = groups.SelectMany(g => g.Rows)
            .SelectMany(r => new[] { r.Summary.Low ?? r.Summary.Mean, r.Summary.High ?? r.Summary.Mean }).OfType<double>();
        // If all arms are far above chance, including the chance line would compress them.
        var chance = ReportFormat.Chance(view.Metric);
        var shown = values.DefaultIfEmpty(chance).ToArray();
        var nearChance = shown.Min() < chance + 0.2;
        var axis = Axis.Around(nearChance ? [chance, .. shown] : shown, left, right, 7, view.MetricRange.Floor, view.MetricRange.Ceiling);
        List<XElement> content = nearChance ? [Svg.Text(axis[chance], 12, "chance", "small", "middle")] : [];
        double y = 34;
        foreach (var (name, _, rows) in groups)
        {
            content.Add(Svg.Text(0, y + 4, Svg.Shorten(name, maxName), "strong"));
            content.Add(Svg.Text(width, y + 4, Patients(rows.Max(r => r.Summary.N)), "small", "end"));
            foreach (var (label, summary) in rows)
            {
                y += RowHeight + above;

                // The lines of the grid leave out the texts, so that a long name stays readable.
                var reach = above > 0 ? 6 : RowHeight / 2;
                content.AddRange(axis.Ticks.Select(t => Svg.Line(axis[t], y - reach, axis[t], y + reach, "grid")));
                if (nearChance)
                    content.Add(Svg.Line(axis[chance], y - reach, axis[chance], y + reach, "chance"));
                content.AddRange(Row(view, axis, label, summary, y, layout));
            }

            y += RowHeight + GroupGap;
        }

        var bottom = y - RowHeight;
        content.Add(Svg.Line(left, bottom, right, bottom, "axis"));
        content.AddRange(axis.Ticks.Select(t => Svg.Text(axis[t], bottom + 17, axis.Label(t), "small", "middle")));
        content.Add(Svg.Text((left + right) / 2, bottom + 36, view.MetricName, "small", "middle"));
        var description = string.Join(" ",
            groups.Select(g => g.Name + ": " + string.Join("; ", g.Rows.Select(r => $"{r.Label} {Shown(view, r.Summary)}")) + "."));
        return Svg.Plot(id, width, bottom + 42, $"Forest plot of {view.MetricName} by hospital and way of training",
            description, content);
    }

    private static IEnumerable<XElement> Row(ReportView view, Axis axis, string label, ArmSummary summary, double y, Layout layout)
    {
        var kind = ReportView.Kind(summary.Arm);
        yield return Svg.Text(layout.Above > 0 ? 0 : 14, y + 4 - layout.Above, Svg.Shorten(label, layout.MaxName));
        if (summary is { Low: { } low, High: { } high })
            yield return Svg.Line(axis[low], y, axis[high], y, "interval " + kind);
        if (summary.Mean is { } mean)
            yield return Svg.Mark(kind, axis[mean], y);
        yield return Svg.Text(layout.Width, y + 4 - layout.Above, Shown(view, summary), summary.Mean is null ? "small" : "number", "end");
    }

    /// <summary>Formats the patient count; a hospital that withholds its results may withhold the count too.</summary>
    private static string Patients(int n) => n == 0 ? "number of patients withheld" : ReportFormat.Count(n, "test patient");

    private static string Shown(ReportView view, ArmSummary s) =>
        s.Withheld is not null ? $"withheld (fewer than {view.Protocol.Reporting.MinimumCell})" : s.Mean is null ? "undefined"
            : s.Low is null ? ReportFormat.Value(s.Mean) : $"{ReportFormat.Value(s.Mean)} ({ReportFormat.Range(s.Low, s.High)})";

    /// <param name="Above">How far the texts of a row stand above its line; 0 for beside it.</param>
    private sealed record Layout(string Id, double Width, double Left, double Right, double Above, int MaxName);
}
