namespace Lamella.Evidence;

/// <summary>Shows the odds or hazard ratios that the protocol's analyses declare, and its subgroups.</summary>
internal sealed class EffectsSection(ReportView view, TalliedEffects effects)
{
    private readonly string prefix = effects.IsExternal ? "external-" : "", ratio = ReportFormat.Capital(effects.RatioName);

    private string Withheld =>
        $" Withheld: fewer than {Tally.MinGroup} patients, or too few events or patients with a code to stand out from the noise"
        + (view.Protocol.Plan.HasTotals && !effects.IsExternal ? "."
        : $"; without masks a hospital needs {StratifiedFit.EventsPerTerm} events for each term.");

    /// <summary>Builds the sections of the training hospitals, and one for the hospitals that only test.</summary>
    public static IEnumerable<(string Title, XElement Section)> Build(ReportView view)
    {
        foreach (var effects in TalliedEffects.List(view.Model))
        {
            var own = new EffectsSection(view, effects);
            var (ratios, subgroups) = (own.BuildRatios().ToList(), own.BuildSubgroups().ToList());
            if (effects.IsExternal && ratios.Count + subgroups.Count + effects.Curves.Length > 0)
                yield return ("External hospitals", Section("external", "Analyses at the external hospitals",
                    El("p", $"The released model was tested at {ReportFormat.Count(view.Model.Tally!.External.Length, "hospital")} that "
                        + "did not train. "
                        + "Each standardised the scores of its own patients."),
                    effects.Curves.IsEmpty ? null : new SurvivalSection(view, effects).Build(), ratios, subgroups));
            if (!effects.IsExternal && ratios.Count > 0)
                yield return ($"{own.ratio}s",
                    Section("effects", effects.HasSlideScore ? "What the slides add" : $"{own.ratio}s of the clinical variables",
                    El("p", view.Basis.DescribeFixing()), ratios));
            if (!effects.IsExternal && subgroups.Count > 0)
                yield return ("Subgroups",
                    Section("subgroups", "Subgroups", El("p", "The protocol fixed these groups beforehand. They get no verdicts: among "
                    + "many groups, some differ by chance."), subgroups));
        }
    }

    public static object Show(Effect effect) => effect.GetRatio() is { } known ? ReportFormat.Ratio(known)
        : El("td", Class("withheld"), "withheld");

    private static string Count(GroupSize? size) => size is null ? "" : $"{size.Events:#,0} / {size.Patients:#,0}";

    private IEnumerable<XElement> BuildRatios()
    {
        var (alone, adjusted) = (effects.Alone, effects.Adjusted);
        if (alone.IsEmpty)
            yield break;
        if (alone.Any(effect => effect.Log is not null))
            yield return Figure(
                new ForestPlot($"{prefix}effects", $"{ratio}s, alone and adjusted", $"{ratio} (logarithmic scale)",
                    1)
                { Heads = ("Events / patients", $"{ratio} (95 % interval)") }
                    .Draw([.. alone.Select((effect, i) => new ForestGroup($"{effect.Name}, {effect.Unit}",
                    [
                        ForestRow.Of("Alone", effect.GetRatio()) with { Kind = ArmNames.Pooled, Note = Count(effect.Size) },
                        .. adjusted.Skip(i).Take(1)
                            .Select(beside => ForestRow.Of("Adjusted", beside.GetRatio()) with { Note = Count(beside.Size) }),
                    ]))]),
                El("b", $"{ratio}s{(adjusted.IsEmpty ? "" : ", alone and adjusted for each other")}."),
                " Only patients of the same hospital are compared. Lines: 95 % intervals. Counts are approximate."
                + (effects.HasSlideScore ? " The slide score is the part of the model\u2019s score that comes from the slides." : ""));
        static object[] Cells(Effect effect) => [Show(effect), effect.P is not { } p ? "\u2013" : p < 0.001 ? "< 0.001" : $"{p:0.000}"];
        yield return Table(
            $"{ratio}s with 95 % intervals, stratified by hospital. A patient who lacks a variable is left out of the regressions with it."
            + (alone.Concat(adjusted).Any(effect => effect.Log is null) ? Withheld : ""),
            ["Term", "Alone", "p", .. adjusted.IsEmpty ? [] : (string[])["Adjusted", "p"]],
            alone.Select((effect, i) => (object?[])
                [new object[] { effect.Name, El("span", Class("sub"), effect.Unit) }, .. Cells(effect),
                    .. adjusted.Skip(i).Take(1).SelectMany(Cells)]));
    }

    private IEnumerable<XElement> BuildSubgroups()
    {
        var groups = effects.Subgroups;
        ForestGroup[] Divide(Func<SubgroupEffect, ForestRow> row) =>
        [
            .. groups.GroupBy(group => group.Variable.Name + (group.Variable.Unit.Length > 0 ? $" ({group.Variable.Unit})" : ""))
                .Select(some => new ForestGroup(some.Key, [.. some.Select(group => row(group) with { Note = Count(group.Score.Size) })])),
        ];
        if (!groups.IsEmpty && groups.All(group => group.Figure is null && group.Score.Log is null))
            yield return El("p", Class("withheld"), "No subgroup has a result." + Withheld);
        if (groups.Any(group => group.Figure is not null))
            yield return Figure(
                new ForestPlot($"{prefix}subgroups", $"{view.MetricName} in subgroups", $"{view.MetricName} (dotted: chance)",
                    ReportFormat.Chance(view.Metric))
                {
                    Heads = ("Events / patients", $"{view.MetricName} (95 % interval)"),
                }.Draw(Divide(group => group.GetFigure() is { } figure
                    ? new(group.Label, figure, $"{figure.Mean:0.00} ({figure.Low:0.00} to {figure.High:0.00})")
                    : new(group.Label, null, "withheld"))),
                El("b", $"{view.MetricName} of the model in subgroups,"),
                    " within hospitals. Lines: 95 % intervals. Counts are approximate."
                + (groups.Any(group => group.Figure is null) ? Withheld : ""));
        if (groups.Any(group => group.Score.Log is not null))
            yield return Figure(
                new ForestPlot($"{prefix}subgroup-effects", $"{ratio} of the {effects.ScoreName} in subgroups",
                    $"{ratio} (logarithmic scale)", 1)
                {
                    Heads = ("Events / patients", $"{ratio} (95 % interval)"),
                }.Draw(Divide(group => ForestRow.Of(group.Label, group.Score.GetRatio()))),
                El("b", $"{ratio} of the {effects.ScoreName} in subgroups,"),
                    " per standard deviation, stratified by hospital and not adjusted. Lines: 95 % intervals."
                + (groups.Any(group => group.Score.Log is null) ? Withheld : ""));
    }
}
