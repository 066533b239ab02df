namespace Lamella.Evidence;

/// <summary>Calculates a run's metrics from its predictions.</summary>
internal static class RunScorer
{
    /// <summary>
    /// Calculates all metrics of the task, with intervals, on all test patients, as the mean over hospitals, and on each site's. Withholds
    /// scopes with too small a cell (<see cref="MinimumCell"/>). Random draws depend only on seed and scope, so all arms of a seed use the
    /// same resamples.
    /// </summary>
    /// <param name="counted">The sites in the mean; see <see cref="CountedSites"/>.</param>
    /// <param name="draws">The draws of each site's scope.</param>
    public static ImmutableArray<MetricResult> Evaluate(StudyProtocol protocol, PredictionTable predictions,
        ImmutableArray<SiteId> counted, IReadOnlyDictionary<string, DrawSource>? draws = null)
    {
        var results = ImmutableArray.CreateBuilder<MetricResult>();
        foreach (var scope in Scopes(protocol, predictions.Arm))
        {
            var seed = draws?.GetValueOrDefault(scope)?.GetBootstrapSeed(predictions.Seed) ?? predictions.Seed;
            var scores = ScopeScores.Of(protocol, PredictionTable.Score(Rows(protocol, predictions, scope, counted)), seed, scope);
            results.AddRange(
                scores.Metrics.Select(m => new MetricResult(scope, m.Name, m.Value, m.Low, m.High, scores.Patients, scores.Withheld,
                    SitesIn(scope, counted))));
        }

        return results.ToImmutable();
    }

    /// <summary>
    /// Gets the training sites that count in means: those that tested at least two patients of each
    /// outcome under every seed, and withhold nothing. They are the
    /// same for all models, so that means are comparable, and no mean reveals the value of a site that withholds it.
    /// </summary>
    public static ImmutableArray<SiteId> CountedSites(StudyProtocol protocol, IReadOnlyCollection<PredictionTable> predictions)
    {
        var metric = MetricSet.For(protocol.Task).Primary;
        var seeds = predictions.GroupBy(p => p.Seed).ToList();
        bool HasResult(PredictionTable table, SiteId site)
        {
            var patients = PredictionTable.Score(table.TestRows(ScopeNames.Site(site)));
            var withheld = MinimumCell.GetSuppressionReason(protocol.Task, patients, Math.Max(2, protocol.Reporting.MinimumCell));
            return withheld is null && metric.Compute(patients) is not null;
        }

        return [.. protocol.MainSites.Where(site => seeds.TrueForAll(seed => seed.Any(table => HasResult(table, site))))];
    }

    /// <summary>Lists the scopes of an arm. A hospital's own model is tested only there.</summary>
    internal static IEnumerable<string> Scopes(StudyProtocol protocol, string arm)
    {
        if (ArmNames.SiteOf(arm) is { } own)
            return [ScopeNames.Site(new SiteId(own))];

        List<string> together = [ScopeNames.Pooled];
        if (protocol.MainSites.Length > 1)
            together.Add(ScopeNames.MeanOfSites);
        return together.Concat(protocol.Sites.Select(site => site.Id).Order().Select(ScopeNames.Site));
    }

    /// <summary>Gets the number of sites in a mean; null for other scopes, and if no site counts.</summary>
    internal static int? SitesIn(string scope, ImmutableArray<SiteId> counted) =>
        scope == ScopeNames.MeanOfSites && !counted.IsEmpty ? counted.Length : null;

    /// <summary>
    /// Gets the test rows of a scope. For the mean over hospitals, each hospital is a group. Like a study's totals, all patients are
    /// those of the training hospitals, and are compared across folds.
    /// </summary>
    internal static ImmutableArray<PredictionRow> Rows(StudyProtocol protocol, PredictionTable table, string scope,
        ImmutableArray<SiteId> counted)
    {
        if (ScopeScores.JoinsFolds(protocol))
            table = table.WithoutFolds();
        if (scope == ScopeNames.MeanOfSites)
            return table.TestRowsBySite(counted);
        var rows = table.TestRows(scope);
        if (scope != ScopeNames.Pooled)
            return rows;

        var training = protocol.MainSites;
        return [.. rows.Where(row => training.Contains(row.Site)).Select(row => row with { Group = null })];
    }
}
