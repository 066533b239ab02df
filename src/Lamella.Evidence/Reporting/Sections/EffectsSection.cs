namespace Lamella.Evidence;

/// <summary>Shows the odds or hazard ratios that the protocol's analyses declare, and its subgroups.</summary>
internal sealed class EffectsSection(ReportView view, TalliedEffects effects)
{
    private const int MaxLabel = 24;

    private readonly string prefix = effects.IsExternal ? "external-" : "", ratio = ReportFormat.Capital(effects.RatioName);

    private string Withheld =>
        $" Withheld: fewer than {Tally.MinGroup} patients, or too few events or patients with a code to stand out from the noise"
        + (view.Protocol.Plan.HasTotals && !effects.IsExternal ? "."
        : $"; without masks a hospital needs {StratifiedFit.EventsPerTerm} events for each term.");

    /// <summary>
    /// Builds the sections of the training hospitals, and one for the hospitals that only test, each with the section that it follows.
    /// </summary>
    public static IEnumerable<(string After, string Title, XElement Section)> Build(ReportView view)
    {
        foreach (var effects in TalliedEffects.List(view.Model))
        {
            var own = new EffectsSection(view, effects);
            var (ratios, subgroups) = (own.BuildRatios().ToList(), own.BuildSubgroups().ToList());
            if (effects.IsExternal && ratios.Count + subgroups.Count + effects.Curves.Length > 0)
                yield return ("predictions", "External hospitals", Section("external", "Analyses at the external hospitals",
                    El("p", $"The released model was tested at {ReportFormat.Count(view.Model.Tally!.External.Length, "hospital")} that "
                        + "did not train. Each standardised the scores of its own patients."),
                    effects.Curves.IsEmpty ? null : new SurvivalSection(view, effects).Build(), ratios, subgroups));
            if (!effects.IsExternal && ratios.Count > 0)
                yield return ("arms", $"{own.ratio}s",
                    Section("effects", effects.HasSlideScore ? "What the slides add" : $"{own.ratio}s of the clinical variables",
                    El("p", view.Basis.DescribeFixing()), ratios));
            if (!effects.IsExternal && subgroups.Count > 0)
                yield return ("arms", "Subgroups",
                    Section("subgroups", "Subgroups", El("p", "The protocol fixed these groups beforehand. They get no verdicts: among "
                    + "many groups, some differ by chance."), subgroups));
        }
    }

    public static XElement Show(Effect effect) => effect.GetRatio() is not { Interval: var (low, high) } known
        ? El("td", Class("withheld"), "withheld")
        : El("td", El("b", ReportFormat.Ratio(known.Value)),
        El("span", Class("sub"), $"{ReportFormat.Ratio(low)} to {ReportFormat.Ratio(high)}"),
            El("span", Class("sub"), ReportFormat.P(effect.P!.Value)));

    private static string Count(GroupSize? size) => size is null ? "" : $"{size.Events:#,0} / {size.Patients:#,0}";

    /// <summary>Gets what a variable means if the dictionary says so in a few words, and else its name.</summary>
    private string Label(string name) => view.Protocol.Dictionary.FirstOrDefault(v => v.Name == name)
        is { Meaning.Length: > 0 and <= MaxLabel } known ? known.Meaning : name;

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
                    .Draw([.. alone.Select((effect, i) => new ForestGroup($"{Label(effect.Name)}, {effect.Unit}",
                    [
                        ForestRow.Of("Alone", effect.GetRatio()) with { Kind = ArmNames.Pooled, Note = Count(effect.Size) },
                        .. adjusted.Skip(i).Take(1)
                            .Select(beside => ForestRow.Of("Adjusted", beside.GetRatio()) with { Note = Count(beside.Size) }),
                    ]))]),
                El("b", $"{ratio}s{(adjusted.IsEmpty ? "" : ", alone and adjusted for each other")}."),
                " Only patients of the same hospital are compared. Lines: 95 % intervals. Counts are approximate."
                + (effects.HasSlideScore ? " The slide score is the part of the model\u2019s score that comes from the slides." : ""));

        yield return Table(
            $"{ratio}s with 95 % intervals, stratified by hospital. A patient who lacks a variable is left out of the regressions with it."
            + (effects is { HasSlideScore: true, Overlap: > 1 } ? " The variance of the slide score is doubled for the cross-validation."
            : "")
            + (alone.Concat(adjusted).Any(effect => effect.Log is null) ? Withheld : ""),
            adjusted.IsEmpty ? ["Term", ratio] : ["Term", "Alone", "Adjusted"],
            alone.Select((effect, i) => (object?[])
                [new object[] { Label(effect.Name), El("span", Class("sub"), effect.Unit) }, Show(effect),
                    .. adjusted.Skip(i).Take(1).Select(Show)]));
    }

    private IEnumerable<XElement> BuildSubgroups()
    {
        var groups = effects.Subgroups;
        ForestGroup[] Divide(Func<SubgroupEffect, ForestRow> row) =>
        [
            .. groups.GroupBy(group => group.Variable)
                .Select(some => new ForestGroup(Label(some.Key.Name) + (some.Key.Unit.Length > 0 ? $" ({some.Key.Unit})" : ""),
                    [.. some.Select(group => row(group) with { Note = Count(group.Score.Size) })])),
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
