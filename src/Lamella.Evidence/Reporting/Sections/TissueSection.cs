namespace Lamella.Evidence;

/// <summary>Shows what tissue pathologists saw in the tiles that decide the model's results.</summary>
internal static class TissueSection
{
    private const double Width = 720, Left = 250, Right = 560, RowHeight = 21, GroupGap = 12;

    /// <summary>Odds ratios that the axis can name.</summary>
    private static readonly double[] Marks = [0.001, 0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100, 1000];

    /// <summary>Builds the section; null if no hospital has sent counts.</summary>
    public static XElement? Build(ReportView view)
    {
        var reviews = view.Model.TileReviews;
        if (reviews.IsEmpty)
            return null;
        var tissues = TissueResult.Of(view.Protocol.Reporting.TileCategories ?? [], [.. reviews.Select(r => r.Counts)]);
        return Section(
            "tissue",
            "What drives the model",
            El("p", $"At {ReportFormat.Count(reviews.Length, "hospital")}, readers named the tissue of tiles, small parts of slides, "
                + $"from {ReportFormat.Count((int)reviews.Sum(r => r.Counts.Patients), "test patient")}. Half of the tiles raise or lower "
                + "the model\u2019s result most, the others are random. The page on which they read did not tell which. Hospitals "
                + "vouch for their readers."),
            Figure(PlotOdds(tissues), El("b", "Tissue of decisive tiles."), " Above 1, tiles that raise results, or lower them, show the "
                + "tissue more often than random ones. Odds ratios over hospitals (Mantel\u2013Haenszel); lines: 95 % intervals, wider "
                + "where tiles of one patient are alike. Tiles are compared within a patient: if one tissue lowers results, the rest "
                + $"raises them, even if it says nothing itself. {TissueChance.Describe(tissues.Count)}"),
            Table("Share of tiles with each tissue, over the hospitals that name it. Hospitals count rare tissue as \u201Cother\u201D, "
                    + $"and round counts of fewer than {view.Protocol.Reporting.MinimumCell} patients.",
                ["Tissue", "Raise the result", "Lower it", "Random", "Hospitals"],
                tissues.Select(t => (object?[])[t.Category, Percent(t.High.Share), Percent(t.Low.Share), Percent(t.Random), t.Hospitals])),
            ShowNeeds(view, NeedResult.Of(view.Protocol.Reporting.TileCategories ?? [], [.. reviews.Select(r => r.Counts)])),
            El("p", Class("note"), $"Agreement of the readers beyond chance (kappa): {string.Join(", ", reviews.Select(r =>
                $"{view.SiteName(r.Site.Value)} {(r.Counts.Kappa is { } kappa ? kappa.ToString("0.00") : "one reader")}"))}."));
    }

    private static XElement PlotOdds(IReadOnlyList<TissueResult> tissues) => Plot(
        "tissue-odds", "Odds ratio of each tissue in decisive tiles, over hospitals", "Odds ratio, decisive tiles to random ones",
        [
            [new Row("Tiles that raise results", null, "", IsHead: true),
                .. tissues.Select(t => new Row(t.Category, t.High.Odds, ArmNames.Federated))],
            [new Row("Tiles that lower results", null, "", IsHead: true),
                .. tissues.Select(t => new Row(t.Category, t.Low.Odds, ArmNames.Federated))],
        ]);

    /// <summary>Shows how results change without each tissue; nothing if no hospital has tested it.</summary>
    private static IEnumerable<XElement> ShowNeeds(ReportView view, IReadOnlyList<NeedResult> needs)
    {
        if (needs.Count == 0)
            yield break;
        var (isRatio, odds) = (view.Protocol.Task is not RegressionTask, view.Protocol.Task is SurvivalTask ? "hazard" : "odds");
        yield return El("p", "How do results change without a tissue? Each tile of a patient got the tissue of the named tile that it "
            + "looks most like. Then all tiles with one tissue were taken away, and, for comparison, as many at random.");
        if (isRatio)
            yield return Figure(
                Plot("tissue-needs", "Change of the result without the tissue, over hospitals",
                    $"Ratio of {odds}, with the tissue to without it",
                    [.. needs.GroupBy(n => n.IsHigh).Select(side => side
                        .Select(n => new Row(n.Category, RatioOf(n.Changes[^1]), ArmNames.Federated))
                        .Prepend(new Row(side.Key ? "Higher results" : "Lower results", null, "", IsHead: true)).ToList())]),
                El("b", "Change of the result without the tissue."), $" Above 1, the {odds} of the model\u2019s answer fall more without "
                    + "the tissue than without as many random tiles; below 1, they fall less, or rise. Without a tissue, the others weigh "
                    + "more. So results can also change without tissue that says nothing itself. Lines: 95 % intervals over patients of "
                    + "these hospitals.");
        yield return Table("Change of the results towards the opposite answer, "
                + $"{(isRatio ? $"as a ratio of {odds}" : "in the outcome\u2019s unit")}, with 95 % intervals. Recognised: share of the "
                + "tissue\u2019s tiles that count as such; mistaken: share of others that do.",
            ["Tissue", "Results", "Patients", "Half taken", "All taken", "Recognised", "Mistaken"],
            needs.Select(n => (object?[])[n.Category, n.IsHigh ? "higher" : "lower", n.Patients, Change(n.Changes[1]),
                Change(n.Changes[^1]), Percent(n.Found), Percent(n.Mistaken)]));

        string Change(MeanInterval change) => isRatio ? Shown(RatioOf(change))
            : $"{change.Mean:0.###} ({change.Low:0.###} to {change.High:0.###})";
        static OddsRatio RatioOf(MeanInterval change) =>
            new(Math.Exp(change.Mean), new Interval(Math.Exp(change.Low!.Value), Math.Exp(change.High!.Value)));
    }

    private static XElement Plot(string id, string title, string unit, IReadOnlyList<List<Row>> groups)
    {
        var ends = groups.SelectMany(g => g).Select(r => r.Ratio?.Interval).OfType<Interval>()
            .SelectMany(i => new[] { i.Low, i.High }).Append(1).ToList();
        var axis = new Axis(Math.Log(Math.Max(Marks[0], ends.Min())), Math.Log(Math.Min(Marks[^1], ends.Max())), Left, Right);
        var ticks = Marks.Where(m => Math.Log(m) >= axis.Low && Math.Log(m) <= axis.High).ToList();
        var bottom = 10 + groups.Sum(g => (g.Count * RowHeight) + GroupGap);
        var content = ticks.ConvertAll(t => Svg.Line(axis[Math.Log(t)], 8, axis[Math.Log(t)], bottom, t == 1 ? "chance" : "grid"));
        double y = 20;
        foreach (var rows in groups)
        {
            foreach (var (name, ratio, kind, isHead) in rows)
            {
                content.Add(Svg.Text(isHead ? 0 : 14, y + 4, name, isHead ? "strong" : ""));
                if (ratio is { } known)
                {
                    content.Add(
                        Svg.Line(axis[Math.Log(known.Interval.Low)], y, axis[Math.Log(known.Interval.High)], y, $"interval {kind}"));
                    content.Add(Svg.Mark(kind, axis[Math.Log(known.Value)], y));
                    content.Add(Svg.Text(Width, y + 4, Shown(known), "number", "end"));
                }

                y += RowHeight;
            }

            y += GroupGap;
        }

        content.Add(Svg.Line(Left, bottom, Right, bottom, "axis"));
        content.AddRange(ticks.Select(t => Svg.Text(axis[Math.Log(t)], bottom + 17, $"{t}", "small", "middle")));
        content.Add(Svg.Text((Left + Right) / 2, bottom + 36, unit, "small", "middle"));
        return Svg.Plot(id, Width, bottom + 42, title, string.Join(" ", groups.Select(g =>
            string.Join("; ", g.Select(r => r.Ratio is { } ratio ? $"{r.Name} {Shown(ratio)}" : r.Name)) + ".")), content);
    }

    private static string Shown(OddsRatio odds) => $"{Number(odds.Value)} ({Number(odds.Interval.Low)} to {Number(odds.Interval.High)})";

    private static string Number(double ratio) => ratio.ToString(ratio < 0.1 ? "0.000" : ratio < 10 ? "0.00" : "#,0");

    private static string Percent(double share) => double.IsNaN(share) ? "\u2013" : $"{100 * share:0} %";

    /// <summary>A line of a figure.</summary>
    /// <param name="Ratio">Null for a heading.</param>
    /// <param name="Kind">Kind of its mark.</param>
    private readonly record struct Row(string Name, OddsRatio? Ratio, string Kind, bool IsHead = false);
}
