namespace Lamella.Evidence;

/// <summary>Says which groups of a report have exact totals, and why the others have noise.</summary>
internal static class ExactText
{
    /// <summary>Describes the counts for the methods; null if no group has exact ones.</summary>
    public static string? DescribeCounts(ImmutableArray<GroupFindings> groups)
    {
        var exact = groups.Where(group => group.IsExact).Select(group => $"the {GroupWords.Of(group).Name}").ToList();
        if (exact.Count == 0)
            return null;

        var hasNoisyGroup = groups.Any(group => group.Objection is not null);
        var where = hasNoisyGroup ? $" in {ReportFormat.List(exact)}" : "";
        var noisy = hasNoisyGroup ? "The other totals" : "Sums for regressions";
        return $"Counts were exact{where}. {noisy} carried Gaussian noise to protect patients, and the intervals include it.";
    }

    public static string DescribeTotals(StudyProtocol protocol, TallyTotals totals) =>
        $"{protocol.Setting.SourceOfFigures}. Ranges of score and time were planned from a histogram "
        + $"with noise, and then counted exactly. Outcomes were counted in ranges of at least {ExactBins.GetSmallestCell(protocol)} "
        + "patients, and only for the primary model; other curves were fitted to a cosine series in the ranks. Sums for regressions and "
        + $"subgroups carried Gaussian noise of standard deviation {totals.SumNoise:0.00}. ";

    /// <summary>Explains the noise in each group whose totals might have been exact.</summary>
    public static IEnumerable<string> ExplainNoise(StudyProtocol protocol, IReadOnlyList<TalliedFigures> groups)
    {
        foreach (var alike in groups.Where(group => group.Objection is not null).GroupBy(group => group.Objection))
        {
            var names = alike.Select(group => $"the {GroupWords.Of(group).Name}").ToList();
            var where = names.Count == groups.Count ? "" : $" of {ReportFormat.List(names)}";
            var reason = alike.Key switch
            {
                ExactObjection.NoConsent => $"not every hospital has allowed exact totals ('{SiteMetrics.ExactTotals}' in its policy)",
                ExactObjection.Difference => "the difference from earlier exact totals could have exposed a few patients",
                _ => $"exact totals would have exposed a hospital with fewer than {protocol.Reporting.MinimumCell} patients",
            };
            yield return $"The counts{where} carry noise, because {reason}.";
        }
    }
}
