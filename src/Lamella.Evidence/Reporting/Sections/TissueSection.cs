namespace Lamella.Evidence;

/// <summary>Shows the figure under the answer about tissue, and describes its method.</summary>
internal static class TissueSection
{
    /// <summary>Builds what follows the answer; null if no hospital has sent counts.</summary>
    public static XElement? Build(ReportView view)
    {
        if (view.Findings.Tissue is not { Reviews.IsEmpty: false } findings)
            return null;
        var lines = "The lines" + view.Setting.IfSeveral(" over all hospitals");
        var outside = view.Protocol.IsPrivate ? $" {GuaranteeTexts.TissueCounts}" : "";
        var figure = findings.Effects.IsEmpty ? null : Figure(
            Plot(view, findings.Effects),
            El("b", "Tissue of the decisive tiles."),
            $" A tissue is shown if its whole line is right of 0. {lines} allow for the number of kinds, and for "
            + "the room that the tissues above take. A second tissue may just be what looks least like the first. The figure says what "
            + $"the model uses, not what causes the outcome.{DescribeUncounted(findings)}{outside}");
        return El("div", At("id", "tissue"), figure, ListProposals(view));
    }

    /// <summary>Describes the review and its statistics; nothing if no hospital has sent counts.</summary>
    public static IEnumerable<string> DescribeMethod(ReportView view)
    {
        if (view.Findings.Tissue is not { Reviews.IsEmpty: false } tissue)
            yield break;

        var readers = tissue.Reviews.Select(review => $"{review.Site}, {DescribeReaders(review)}");
        var setting = view.Setting;
        var drawer = setting.IsJoint ? "each hospital" : "Lamella";
        var estimate = setting.IsJoint ? "was pooled with Mantel\u2013Haenszel weights" : "is its excess";
        var cell = view.Protocol.Reporting.MinimumCell;
        var rounding = $" Counts that rested on fewer than {cell} patients were rounded, or counted as other tissue.";
        yield return $"For the tissue review, {drawer} drew the tiles that raised or lowered predictions most, from "
            + $"{setting.IfSeveral("its ")}tested patients, and random tiles of the same patients. A direction was left out if the other "
            + "made the difference between high and low predictions. Readers named the tissue without knowing which "
            + $"tile was which ({string.Join("; ", readers)}).{DescribeRule(tissue.Reviews)}{rounding} The difference between a "
            + $"tissue\u2019s shares of decisive and random tiles {estimate}. Its interval allows for tiles of one patient being alike, "
            + "and for all kinds in both directions (Bonferroni). A further tissue had to stand out both with and without the "
            + "stronger ones."
            + setting.IfSeveral(" Differences between hospitals were tested with Cochran\u2019s Q.");
    }

    /// <summary>Says how the answers of several readers were joined, after a space; empty with one reader at each hospital.</summary>
    private static string DescribeRule(ImmutableArray<HospitalReview> reviews)
    {
        var rule = reviews.Any(review => review.IsAveraged)
            ? " Each tile counted once, and disagreements were shared out so that each count is the mean of the readers\u2019 own."
            : "";
        var earlier = reviews.Where(review => review is { Readers: > 1, IsAveraged: false }).Select(review => review.Site.Value).ToList();
        if (earlier.Count == 0)
            return rule;
        return $"{rule} At {ReportFormat.List(earlier)}, the readers\u2019 majority decided and ties were left out, which can overstate "
            + "an excess.";
    }

    private static string DescribeReaders(HospitalReview review)
    {
        if (review.IsAutomatic)
            return "a program";
        var readers = ReportFormat.Count(review.Readers, "reader");
        return review.Kappa is { } kappa ? $"{readers} with a kappa of {kappa:0.00}" : readers;
    }

    private static XElement Plot(ReportView view, ImmutableArray<TissueEffect> effects)
    {
        var shown = "Shown" + view.Setting.IfSeveral(", over all hospitals");
        var groups = effects.GroupBy(effect => effect.IsShown)
            .Select(same => new ForestGroup(same.Key ? shown : "Not shown", [.. same.Select(ToRow)])).ToList();
        if (effects[0] is { IsShown: true, Hospitals.Length: > 1 } first)
        {
            var rows = first.Hospitals.Select(hospital => ToRow(view.SiteName(hospital.Site.Value), hospital.Excess));
            groups.Add(new ForestGroup($"{ReportFormat.Capital(first.Tissue)}, by hospital", [.. rows]));
        }

        var plot = new ForestPlot("More of 100 tiles than expected", reference: 0) { Limits = new Interval(-100, 100) };
        return plot.Draw("tissue-excess", "Excess of each tissue among decisive tiles", groups);
    }

    public static ForestRow ToRow(TissueEffect effect) => ToRow(effect.Tissue, effect.Excess) with
    {
        Note = effect.Raises ? "raises" : "lowers",
        Kind = effect.IsShown ? "federated" : "pooled",
    };

    private static ForestRow ToRow(string name, MeanInterval? excess)
    {
        if (excess is not { } known)
            return new ForestRow(name, Estimate: null, "too few patients");
        return new ForestRow(name, new MeanInterval(100 * known.Mean, 100 * known.Low, 100 * known.High), TissueAnswer.Show(known));
    }

    private static string DescribeUncounted(TissueFindings findings)
    {
        var uncounted = findings.Question!.Kinds.Except(findings.Effects.Select(effect => effect.Tissue)).ToList();
        return uncounted.Count == 0 ? "" : $" Too few patients had {ReportFormat.List(uncounted)} for a count.";
    }

    private static XElement? ListProposals(ReportView view)
    {
        var proposals = view.Findings.Tissue!.Reviews.SelectMany(review => review.Proposals
            .Select(pattern => $"{ReportFormat.Quote(pattern)} ({view.SiteName(review.Site.Value)})")).ToList();
        if (proposals.Count == 0)
            return null;
        return El("p", "After the blinded part, pathologists saw similar decisive tiles side by side, and proposed "
            + $"{ReportFormat.List(proposals)}. This study has not tested that; a later one can list it among its kinds of tissue.");
    }
}
