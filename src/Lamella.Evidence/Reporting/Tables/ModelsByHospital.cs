namespace Lamella.Evidence;

/// <summary>Shows every model at every hospital, as a table and as a picture. Its hospitals are those that tested an own model.</summary>
internal sealed class ModelsByHospital
{
    private const double NameWidth = 190, CellWidth = 128, BarWidth = 56, RowHeight = 24, HeadHeight = 40, BarHeight = 10;
    private const int MaxName = 17, MaxModelName = 28;

    private readonly ReportView view;
    private readonly List<SiteSpec> hospitals;
    private readonly List<ArmId> models;

    public ModelsByHospital(ReportView view)
    {
        this.view = view;
        var away = view.Figures.Arms.Where(figure => figure is { Arm.Kind: ArmKind.OwnModel, Value: not null })
            .Where(figure => figure.Arm.Site != figure.Scope.Site).ToList();
        var named = away.SelectMany(figure => new[] { figure.Arm.Site, figure.Scope.Site }).ToHashSet();
        var all = view.Protocol.Sites.Concat(view.Protocol.AddedCohorts.Select(cohort => new SiteSpec(cohort, SiteRole.External)));
        hospitals = [.. all.Where(site => named.Contains(site.Id)).OrderBy(site => site.Role).ThenBy(site => site.Id)];

        var own = away.Select(figure => figure.Arm).Distinct().OrderBy(arm => arm.Site);
        ArmId[] joint = [new(ArmKind.Ensemble), view.MainArm, new(ArmKind.Pooled)];
        models = [.. own, .. joint.Where(arm => view.Figures.Arms.Any(figure => figure.Arm == arm))];
    }

    /// <returns>Empty if no own model was tested at another hospital.</returns>
    public XElement[] Build() => hospitals.Count == 0 ? [] : [BuildTable(), BuildPicture()];

    private static string DescribeRole(SiteSpec site) => site.Role == SiteRole.Train ? "trained" : "external";

    private ArmFigure? Find(ArmId model, SiteSpec site) => view.Figures.Find(model, PatientScope.At(site.Id));

    private XElement BuildTable()
    {
        var caption = $"{view.MetricName} of each model at each hospital, with its 95 % interval. No model is tested on patients who "
            + "trained it, and all have the same folds. "
            + $"The {view.Setting.Manner} model has trained at every training hospital, so it is not judged against the own models of "
            + "the others there.";
        if (view.Figures.LeftOut is not null)
            caption += " Its figure at hospitals that were left out is in the main results.";
        if (view.Protocol.Split is CrossValidation && !ScopeScores.JoinsFolds(view.Protocol))
            caption += " A figure at a training hospital is a mean over the folds.";

        if (!view.IsSimulated)
            caption += " It has the own models that stewards let leave.";
        if (!view.IsSimulated && view.Findings.Groups.Any(group => group.Totals.HidesOutcomes))
            caption += " An external hospital\u2019s figures have noise.";
        if (hospitals.Count < view.Hospitals.Length + view.Protocol.AddedCohorts.Length)
            caption += " It shows the largest hospitals that have a result.";

        var heads = hospitals.Select(site => $"{view.SiteName(site.Id.Value)} ({DescribeRole(site)})").Prepend("Model");
        var rows = models.Select(model => new object?[] { view.ArmName(model) }.Concat(hospitals.Select(site => BuildCell(model, site))));
        return Table(caption, heads, rows.Select(cells => cells.ToArray()));
    }

    private XElement BuildCell(ArmId model, SiteSpec site)
    {
        if (Find(model, site) is not { Value: not null } figure)
        {
            var isUntested = view.IsExact || (model.Kind == ArmKind.Ensemble && view.Protocol.AddedCohorts.Contains(site.Id));
            return isUntested ? El("td", ReportFormat.Dash) : El("td", Class("withheld"), "withheld");
        }


        var range = figure.Low is null ? null : El("span", Class("sub"), ReportFormat.Range(figure.Low, figure.High));
        return El("td", ReportFormat.Value(figure.Value), " ", range);
    }

    private XElement BuildPicture()
    {
        var title = $"{view.MetricName} of each model at each hospital";
        var height = HeadHeight + (models.Count * RowHeight);
        var shapes = hospitals.SelectMany((site, column) => DrawColumn(site, NameWidth + (column * CellWidth), height));
        var names = models.Select((model, row) => Svg.Text(0, GetMiddle(row) + 4, Svg.Shorten(view.ArmName(model), MaxModelName)));
        var width = NameWidth + (hospitals.Count * CellWidth);
        var plot = Svg.Plot("models-by-hospital", width, height, title, "The table above has the same figures.", names, shapes);
        return Figure(plot, El("b", $"{title}."), " A bar reaches from chance (dotted) to the figure. A box marks an own model at home.");
    }

    private static double GetMiddle(int row) => HeadHeight + ((row + 0.5) * RowHeight);

    private IEnumerable<XElement> DrawColumn(SiteSpec site, double left, double bottom)
    {
        yield return Svg.Text(left, 13, Svg.Shorten(view.SiteName(site.Id.Value), MaxName), "strong");
        yield return Svg.Text(left, 30, DescribeRole(site), "small");
        var chance = ReportFormat.Chance(view.Metric);
        foreach (var (row, model) in models.Index())
        {
            var middle = GetMiddle(row);
            if (model.Site == site.Id)
                yield return Svg.Rect(left - 4, middle - (RowHeight / 2), CellWidth - 4, RowHeight, "box");

            if (Find(model, site)?.Value is not { } value)
                continue;

            var length = BarWidth * Math.Max(0, value - chance) / (1 - chance);
            yield return Svg.Rect(left, middle - (BarHeight / 2), length, BarHeight, $"mark {ReportView.Kind(model)}");
            yield return Svg.Text(left + length + 5, middle + 4, ReportFormat.Value(value), "small number");
        }

        yield return Svg.Line(left, HeadHeight, left, bottom, "chance");
    }
}
