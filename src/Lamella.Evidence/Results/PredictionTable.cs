namespace Lamella.Evidence;

/// <summary>The predictions of one arm under one seed.</summary>
/// <param name="Arm">The arm; see <see cref="ArmNames"/>.</param>
/// <param name="Strategy">Its strategy, when federated; otherwise null.</param>
/// <param name="Rows">One row per patient. Training rows are optional.</param>
public sealed record PredictionTable(string Arm, string? Strategy, ulong Seed, ImmutableArray<PredictionRow> Rows)
{
    /// <summary>Split of training patients.</summary>
    public const string Train = "train";

    /// <summary>Split of test patients.</summary>
    public const string Test = "test";

    /// <summary>Gets the test rows of a scope, ordered by site and id.</summary>
    public ImmutableArray<PredictionRow> TestRows(string scope) =>
        [.. Rows
            .Where(r => r.Split == Test && (ScopeNames.SiteOf(scope) is not { } site || r.Site.Value == site))
            .OrderBy(r => r.Site).ThenBy(r => r.Id, StringComparer.Ordinal)];

    /// <summary>Gets the test rows of some sites, each a group of its own, so that a metric is the mean over sites.</summary>
    public ImmutableArray<PredictionRow> TestRowsBySite(ImmutableArray<SiteId> sites) =>
        [.. TestRows(ScopeNames.Pooled).Where(r => sites.Contains(r.Site))
            .Select(r => r with { Group = ((r.Group ?? 0) * sites.Length) + sites.IndexOf(r.Site) })];

    /// <summary>Gets the rows of a site's training patients, ordered by id.</summary>
    public ImmutableArray<PredictionRow> TrainingRows(SiteId site) =>
        [.. Rows.Where(r => r.Split == Train && r.Site == site).OrderBy(r => r.Id, StringComparer.Ordinal)];

    /// <summary>Converts rows to the input of the metrics.</summary>
    public static ScoredPatients Score(IReadOnlyList<PredictionRow> rows) => new(
        [.. rows.Select(r => r.Outcome)],
        [.. rows.SelectMany(r => r.Scores)],
        rows.Count == 0 ? 1 : rows[0].Scores.Length,
        rows.Count > 0 && rows[0].Time is not null ? [.. rows.Select(r => r.Time ?? float.NaN)] : null)
    {
        Groups = rows.Count > 0 && rows[0].Group is not null ? [.. rows.Select(r => r.Group ?? 0)] : [],
        Once = rows is [{ Group: not null }, ..] && rows.DistinctBy(r => (r.Site, r.Id)).ToList() is var once && once.Count < rows.Count
            ? Score(once) : null,
    };

    /// <summary>Joins the runs that test one fold each to complete cross-validations; other splits stay as they are.</summary>
    public static ImmutableArray<PredictionTable> JoinFolds(SplitSpec split, IEnumerable<PredictionTable> runs) => split is not FoldSplit
        ? [.. runs]
        : [.. runs.GroupBy(r => (r.Arm, r.Strategy, Seed: split.RepetitionOf(r.Seed))).Select(r => new PredictionTable(
            r.Key.Arm, r.Key.Strategy, r.Key.Seed,
            [.. r.OrderBy(run => run.Seed).SelectMany((run, fold) =>
                run.Rows.Select(row => row with { Group = ((row.Group ?? 0) * ((FoldSplit)split).Folds) + fold }))]))];
}
