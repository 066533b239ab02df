namespace Lamella.Evidence;

/// <summary>The predictions of one arm under one seed.</summary>
/// <param name="Arm">The arm; see <see cref="ArmNames"/>.</param>
/// <param name="Strategy">Its strategy, when federated; otherwise null.</param>
/// <param name="Rows">One row per patient. Training rows are optional.</param>
internal sealed record PredictionTable(string Arm, string? Strategy, ulong Seed, ImmutableArray<PredictionRow> Rows)
{
    /// <summary>Split of training patients.</summary>
    public const string Train = "train";

    /// <summary>Split of test patients.</summary>
    public const string Test = "test";

    /// <summary>Split of cross-validated patients in a study that also has a test set.</summary>
    internal const string OutOfFold = "out-of-fold";

    /// <summary>
    /// Gets the test rows of a scope, ordered by site and id. A hospital that has both folds and a test set is judged by its folds.
    /// </summary>
    public ImmutableArray<PredictionRow> TestRows(string scope)
    {
        var site = ScopeNames.SiteOf(scope);
        var inScope = Rows.Where(row => site is null || row.Site.Value == site).ToList();
        var crossValidated = inScope.Where(row => row.Split == OutOfFold).Select(row => row.Site).ToHashSet();
        var tested = inScope.Where(row => row.Split == (crossValidated.Contains(row.Site) ? OutOfFold : Test));
        return [.. tested.OrderBy(row => row.Site).ThenBy(row => row.Id, StringComparer.Ordinal)];
    }

    /// <summary>Gets the test rows of some sites, each a group of its own, so that a metric is the mean over sites.</summary>
    public ImmutableArray<PredictionRow> TestRowsBySite(ImmutableArray<SiteId> sites) =>
        [.. TestRows(ScopeNames.Pooled).Where(r => sites.Contains(r.Site))
            .Select(r => r with { Group = ((r.Group ?? 0) * sites.Length) + sites.IndexOf(r.Site) })];

    /// <summary>Gets the rows of a site's training patients, ordered by id.</summary>
    public ImmutableArray<PredictionRow> TrainingRows(SiteId site) =>
        [.. Rows.Where(r => r.Split == Train && r.Site == site).OrderBy(r => r.Id, StringComparer.Ordinal)];

    /// <summary>Converts rows to the input of the metrics.</summary>
    public static ScoredPatients Score(IReadOnlyList<PredictionRow> rows)
    {
        if (rows.Count == 0)
            return new ScoredPatients([], []);

        float[] outcomes = [.. rows.Select(row => row.Outcome)];
        float[] scores = [.. rows.SelectMany(row => row.Scores)];
        float[]? times = rows[0].Time is null ? null : [.. rows.Select(row => row.Time ?? float.NaN)];
        if (rows[0].Group is null)
            return new ScoredPatients(outcomes, scores, rows[0].Scores.Length, times);

        var once = rows.DistinctBy(row => (row.Site, row.Id)).ToList();
        return new ScoredPatients(outcomes, scores, rows[0].Scores.Length, times)
        {
            Groups = [.. rows.Select(row => row.Group ?? 0)],
            HospitalOfGroup = FindHospitals(rows),
            Once = once.Count < rows.Count ? Score(once) : null,
        };
    }

    /// <summary>Gets the table in which a metric compares patients across folds.</summary>
    internal PredictionTable WithoutFolds() => this with { Rows = [.. Rows.Select(row => row with { Group = null })] };

    /// <returns>The hospital of each group; null unless there are several hospitals, and no group spans two.</returns>
    private static Dictionary<int, SiteId>? FindHospitals(IReadOnlyList<PredictionRow> rows)
    {
        var hospitals = new Dictionary<int, SiteId>();
        foreach (var row in rows.DistinctBy(row => (row.Group, row.Site)))
        {
            if (!hospitals.TryAdd(row.Group ?? 0, row.Site))
                return null;
        }

        return hospitals.Values.Distinct().Count() > 1 ? hospitals : null;
    }
}
