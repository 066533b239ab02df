namespace Lamella.Evidence;

/// <summary>Shows what tissue pathologists saw in the tiles that decide the model's results.</summary>
internal static class TissueSection
{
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

    private static XElement PlotOdds(IReadOnlyList<TissueResult> tissues) =>
        new ForestPlot("tissue-odds", "Odds ratio of each tissue in decisive tiles, over hospitals",
            "Odds ratio, decisive tiles to random ones", 1).Draw(
        [
            new("Tiles that raise results", [.. tissues.Select(t => ForestRow.Of(t.Category, t.High.Odds, ""))]),
            new("Tiles that lower results", [.. tissues.Select(t => ForestRow.Of(t.Category, t.Low.Odds, ""))]),
        ]);

    /// <summary>Shows how results change without each tissue; nothing if no hospital has tested it.</summary>
    private static IEnumerable<XElement> ShowNeeds(ReportView view, IReadOnlyList<NeedResult> needs)
    {
        if (needs.Count == 0)
            yield break;
        var isRatio = view.Protocol.Task is not RegressionTask;
        var odds = view.Protocol.Task is SurvivalTask ? "hazard" : "odds";
        yield return El("p", "How do results change without a tissue? Each tile of a patient got the tissue of the named tile that it "
            + "looks most like. Then all tiles with one tissue were taken away, and, for comparison, as many at random.");
        if (isRatio)
            yield return Figure(
                new ForestPlot("tissue-needs", "Change of the result without the tissue, over hospitals",
                    $"Ratio of {odds}, with the tissue to without it", 1)
                    .Draw([.. needs.GroupBy(n => n.IsHigh).Select(side => new ForestGroup(side.Key ? "Higher results" : "Lower results",
                        [.. side.Select(n => ForestRow.Of(n.Category, RatioOf(n.Changes[^1])))]))]),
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

        string Change(MeanInterval change) => isRatio ? ReportFormat.Ratio(RatioOf(change))
            : $"{change.Mean:0.###} ({change.Low:0.###} to {change.High:0.###})";
        static OddsRatio RatioOf(MeanInterval change) =>
            new(Math.Exp(change.Mean), new Interval(Math.Exp(change.Low!.Value), Math.Exp(change.High!.Value)));
    }

    private static string Percent(double share) => double.IsNaN(share) ? "\u2013" : $"{100 * share:0} %";
}
