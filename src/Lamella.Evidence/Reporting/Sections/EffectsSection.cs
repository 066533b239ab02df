namespace Lamella.Evidence;

/// <summary>Shows the odds or hazard ratios that the protocol's analyses declare, and its subgroups. An empty section is null.</summary>
internal sealed class EffectsSection(ReportView view, EffectFindings effects)
{
    private const string CountHead = "Events / patients";

    private readonly string idPrefix = view.GetIdPrefix(effects.Group);
    private readonly StudySetting setting = view.SettingOf(effects.Group);
    private readonly StudyWords words = new(view.Protocol);
    private readonly string ratio = ReportFormat.Capital(effects.RatioName);
    private readonly string withheldNote = $" {ReportFormat.Capital(NameAbsent(view))}: {effects.WhyWithheld}.";

    public static XElement BuildCell(ReportView view, Effect effect)
    {
        if (effect.GetRatio() is not { } known)
            return El("td", Class("withheld"), NameAbsent(view));

        return El(
            "td",
            El("b", ReportFormat.Ratio(known.Value)),
            El("span", Class("sub"), $"{ReportFormat.Ratio(known.Interval.Low)} to {ReportFormat.Ratio(known.Interval.High)}"),
            El("span", Class("sub"), ReportFormat.P(effect.P!.Value)));
    }

    public XElement? BuildRatios()
    {
        if (effects.Alone.IsEmpty)
            return null;

        var heading = effects.HasSlideScore ? "What the slides add" : $"{ratio}s of the clinical variables";
        var origin = "The protocol names these analyses." + TimingText.Note(view, StudyPart.Adjustment);
        return Section("effects", heading, El("p", origin), ListRatios());
    }

    public XElement? BuildSubgroups()
    {
        if (effects.Subgroups.IsEmpty)
            return null;

        const string Note = "The protocol names these groups. They get no verdicts: among many groups, some differ by chance.";
        return Section("subgroups", "Subgroups", El("p", Note + TimingText.Note(view, StudyPart.Subgroups)), ListSubgroups());
    }

    private static string NameAbsent(ReportView view) => view.IsExact ? "not estimable" : "withheld";

    private static string DescribeSize(GroupSize? size) =>
        size is null ? "" : $"{size.Events?.ToString("#,0") ?? ReportFormat.Dash} / {size.Patients:#,0}";

    /// <summary>Says how to read the counts beside some ratios, after a space.</summary>
    private string NoteCounts(IEnumerable<Effect> terms)
    {
        const string LeftOut = " A count is left out where it could set a few patients apart.";
        if (!effects.IsExact)
            return " Counts are approximate." + (terms.Any(term => term.Size is { Events: null }) ? LeftOut : "");
        return terms.Any(term => term.Size?.Events is null) ? LeftOut : "";
    }

    private ForestRow CreateRatioRow(string name, Effect effect)
    {
        var row = ForestRow.Of(name, effect.GetRatio()) with { Note = DescribeSize(effect.Size) };
        return effect.Ratio is null ? row with { Shown = NameAbsent(view) } : row;
    }

    private ForestRow CreateMetricRow(SubgroupEffect group)
    {
        var shown = group.Figure is { } figure ? $"{figure.Mean:0.00} ({figure.Low:0.00} to {figure.High:0.00})" : NameAbsent(view);
        return new ForestRow(group.Label, group.Figure, shown) { Note = DescribeSize(group.Score.Size) };
    }

    public IEnumerable<XElement> ListRatios()
    {
        if (effects.Alone.Any(effect => effect.Ratio is not null))
            yield return DrawRatios();
        if (!effects.Alone.IsEmpty)
            yield return BuildRatioTable();
    }

    private XElement DrawRatios()
    {
        var terms = new List<ForestGroup>();
        foreach (var (i, alone) in effects.Alone.Index())
        {
            List<ForestRow> rows = [CreateRatioRow("Alone", alone) with { Kind = "pooled" }];
            if (!effects.Adjusted.IsEmpty)
                rows.Add(CreateRatioRow("Adjusted", effects.Adjusted[i]));
            terms.Add(new ForestGroup($"{words.LabelOf(alone.Name)}, {alone.Unit}", rows));
        }

        var title = effects.Adjusted.IsEmpty ? $"{ratio}s." : $"{ratio}s, alone and adjusted.";
        var legend = setting.IfSeveral(" Only patients of the same hospital are compared.") + " Lines: 95 % intervals.";
        legend += NoteCounts(effects.Alone.Concat(effects.Adjusted));
        if (effects.HasSlideScore)
            legend += " The slide score is the part of the model\u2019s score that comes from the slides.";
        return Figure(DrawRatios("effects", $"{ratio}s, alone and adjusted", terms), El("b", title), legend);
    }

    private XElement BuildRatioTable()
    {
        var caption = $"{ratio}s with 95 % intervals{setting.Stratified}. A patient who lacks a variable is left out of the "
            + "regressions with it.";
        if (effects.HasSlideScore && effects.VarianceFactor > 1)
            caption += " The variance of the slide score is doubled for the cross-validation.";
        caption += DescribeAdjustment() + NoteCounts(effects.Alone.Concat(effects.Adjusted));
        if (effects.Alone.Concat(effects.Adjusted).Any(effect => effect.Ratio is null))
            caption += withheldNote;

        string[] heads = effects.Adjusted.IsEmpty ? ["Term", ratio] : ["Term", "Alone", "Adjusted"];
        return Table(caption, heads, effects.Alone.Select(BuildRatioRow));
    }

    /// <summary>Says what the ratios are adjusted for, after a space.</summary>
    private string DescribeAdjustment()
    {
        if (effects.Adjusted.IsEmpty)
            return "";

        var terms = effects.Adjusted.Select(effect => words.LabelOf(effect.Name)).Distinct().ToList();
        if (!effects.IsSlideScoreFullyAdjusted)
            return $" The adjusted ratios come from one regression on {ReportFormat.List(terms)}.";
        return " The slide score is adjusted for all clinical predictors, as in the summary. The other adjusted ratios come from one "
            + $"regression on {ReportFormat.List(terms)}.";
    }

    private object?[] BuildRatioRow(Effect alone, int term)
    {
        object[] name = [words.LabelOf(alone.Name), El("span", Class("sub"), alone.Unit)];
        if (effects.Adjusted.IsEmpty)
            return [name, BuildCountedCell(alone)];
        return [name, BuildCountedCell(alone), BuildCountedCell(effects.Adjusted[term])];
    }

    /// <summary>Shows a ratio above the patients and events of its regression, as far as they may be told.</summary>
    private XElement BuildCountedCell(Effect effect)
    {
        var cell = BuildCell(view, effect);
        if (effect.Size is not { } size)
            return cell;

        var events = size.Events is { } count ? $", {ReportFormat.Count(count, "event")}" : "";
        cell.Add(El("span", Class("sub"), ReportFormat.Count(size.Patients, "patient") + events));
        return cell;
    }

    public IEnumerable<XElement> ListSubgroups()
    {
        var hasMetric = effects.Subgroups.Any(group => group.Figure is not null);
        var hasRatio = effects.Subgroups.Any(group => group.Score.Ratio is not null);
        if (hasMetric)
            yield return DrawSubgroupMetrics();
        if (hasRatio)
            yield return DrawSubgroupRatios();
        if (!hasMetric && !hasRatio && !effects.Subgroups.IsEmpty)
            yield return El("p", Class("withheld"), "No subgroup has a result." + withheldNote);
    }

    private XElement DrawSubgroupMetrics()
    {
        var groups = GroupByVariable(CreateMetricRow);
        var plot = ForestPlot.OfMetric(view, CountHead).Draw($"{idPrefix}subgroups", $"{view.MetricName} in subgroups", groups);
        var legend = setting.IfSeveral(" within hospitals.") + " Lines: 95 % intervals.";
        legend += NoteCounts(effects.Subgroups.Select(group => group.Score));
        if (effects.Subgroups.Any(group => group.Figure is null))
            legend += withheldNote;
        var title = $"{view.MetricName} of the model in subgroups{(setting.IsJoint ? "," : ".")}";
        return Figure(plot, El("b", title), legend);
    }

    private XElement DrawSubgroupRatios()
    {
        var title = $"{ratio} of the {effects.ScoreName} in subgroups";
        var groups = GroupByVariable(group => CreateRatioRow(group.Label, group.Score));
        var legend = $" per standard deviation{setting.Stratified} and not adjusted. Lines: 95 % intervals.";
        if (effects.Subgroups.Any(group => group.Score.Ratio is null))
            legend += withheldNote;
        return Figure(DrawRatios("subgroup-effects", title, groups), El("b", $"{title},"), legend);
    }

    private XElement DrawRatios(string id, string title, List<ForestGroup> groups)
    {
        var plot = new ForestPlot($"{ratio} (logarithmic scale)", reference: 1) { Heads = (CountHead, $"{ratio} (95 % interval)") };
        return plot.Draw(idPrefix + id, title, groups);
    }

    private List<ForestGroup> GroupByVariable(Func<SubgroupEffect, ForestRow> createRow)
    {
        var variables = new List<ForestGroup>();
        foreach (var groups in effects.Subgroups.GroupBy(group => group.Variable))
        {
            var unit = words.UnitOf(groups.Key);
            var head = unit.Length == 0 ? words.LabelOf(groups.Key) : $"{words.LabelOf(groups.Key)} ({unit})";
            variables.Add(new ForestGroup(head, [.. groups.Select(createRow)]));
        }

        return variables;
    }
}
