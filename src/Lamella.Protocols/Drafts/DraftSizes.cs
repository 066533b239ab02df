namespace Lamella.Protocols;

/// <summary>
/// Fits a draft to the sizes of its hospitals. Where three of them can train, updates are masked and blurred. Otherwise each round of a
/// regression sends an exact gradient, and a hospital may send fewer of these than it has training patients: so the smallest hospital that
/// trains sets the rounds, and one that is smaller still only tests.
/// </summary>
internal sealed class DraftSizes
{
    public const int Seeds = 5, MinimumCell = 5;
    public const double TestShare = 0.3, ValidationShare = 0.15;

    /// <summary>With fewer validation patients, chance decides between two models, and training misses these patients.</summary>
    private const int MinToChoose = 30;

    /// <summary>
    /// The fewest rounds of a regression: as a rule, and where most patients are in hospitals that are too small for that.
    /// </summary>
    private const int UsualRounds = 18, UsualRoundsOfTwo = 28, MinRounds = LbfgsSpec.MinUsefulRounds;

    /// <summary>The fewest training patients of a hospital under the starting policy.</summary>
    private const int MinTrained = 10;

    /// <summary>The most rounds, over all regressions, that each hospital can take part in without masks.</summary>
    private readonly Dictionary<string, int> allowed;

    /// <summary>The gradients that further seeds add on a fixed split, and the rounds that a hospital must afford to train.</summary>
    private readonly int repeated, needed;

    /// <summary>The hospitals that are large enough to train under masks.</summary>
    private readonly List<string> masked;

    private readonly string patient;

    /// <summary>Decides which hospitals train, and for how many rounds.</summary>
    /// <param name="plan">The tables.</param>
    /// <param name="wanted">The rounds in which each regression is sure to converge.</param>
    /// <param name="hasTiles">Whether the study reads tiles, whose maps are checked on patients that the model has not seen.</param>
    /// <param name="hasNetwork">Whether a network competes with the regression on slides.</param>
    public DraftSizes(DraftPlan plan, int[] wanted, bool hasTiles, bool hasNetwork)
    {
        patient = plan.Criteria.ToLine() is null ? "patient" : "included patient";
        var counts = plan.Sites.ToDictionary(s => s.Id, s => Count(plan, s.Table, s.Cell));
        Chooses = hasNetwork && ValidationShare * counts.Values.Sum(c => c.All) >= MinToChoose;
        var split = new ColumnSplit { ValidationShare = Chooses ? ValidationShare : null };
        repeated = plan.Split is null ? 0 : (Seeds - 1) * wanted.Length;
        Empty = [.. counts.Where(c => c.Value.All == 0).Select(c => c.Key)];
        allowed = counts.Where(c => c.Value.All > 0)
            .ToDictionary(c => c.Key, c => c.Value.Train - split.CountValidation(c.Value.All, MinimumCell) - repeated - 1);

        // A network's validation patients come out of the training set, which must stay as large as a regression needs it.
        var usual = Math.Min(wanted.Sum(), wanted.Length > 1 ? UsualRoundsOfTwo : UsualRounds);
        var fewest = Math.Max(MinRounds * wanted.Length, MinRounds + (hasNetwork && !Chooses ? MinimumCell : 0));
        needed = Enumerable.Range(fewest, usual - fewest + 1).LastOrDefault(LeavesAFederation, fewest);
        CrossValidates = plan.Split is null && !hasTiles;
        masked = [.. allowed.Keys.Where(site => MinTrained <= (CrossValidates ? counts[site].All : counts[site].Train
            - (hasNetwork && !Chooses ? MinimumCell : split.CountValidation(counts[site].All, MinimumCell))))];
        CrossValidates &= IsMasked;
        CanDeploy = IsMasked || allowed.Values.Any(rounds => rounds >= needed);
        var total = allowed.Values.Where(rounds => rounds >= needed).Append(wanted.Sum()).Min();

        // Both get half, and what one does not need goes to the other.
        var first = wanted.Length == 1 ? total : Math.Min(wanted[0], Math.Max(total / 2, total - wanted[1]));
        Rounds = IsMasked ? [.. wanted.Select(_ => LbfgsSpec.MaxRounds)] : wanted.Length == 1 ? [total] : [first, total - first];

        bool LeavesAFederation(int rounds)
        {
            var training = allowed.Where(a => a.Value >= rounds).Select(a => counts[a.Key].All).ToList();
            return training.Count >= Math.Min(2, allowed.Count) && 2 * training.Sum() >= counts.Values.Sum(c => c.All);
        }
    }

    /// <summary>Gets whether there are enough patients to choose the primary model on a validation set.</summary>
    public bool Chooses { get; }

    /// <summary>Gets whether enough hospitals train to hide each among the others.</summary>
    public bool IsMasked => masked.Count is >= SecureAggregationSpec.UsualMinSites and <= FixedPoint.MaxSites;

    /// <summary>Gets whether every patient is tested.</summary>
    public bool CrossValidates { get; }

    /// <summary>Gets the number of hospitals that train.</summary>
    public int TrainingCount => allowed.Keys.Count(site => !IsTestOnly(site));

    /// <summary>Gets whether any hospital is large enough to train under the starting policy.</summary>
    public bool CanDeploy { get; }

    /// <summary>Gets the rounds of each regression.</summary>
    public ImmutableArray<int> Rounds { get; }

    /// <summary>Gets the hospitals in which no included patient has an outcome.</summary>
    public ImmutableArray<string> Empty { get; }

    /// <summary>Gets whether a hospital is too small to train.</summary>
    public bool IsTestOnly(string site) => IsMasked ? !masked.Contains(site) : CanDeploy && allowed[site] < needed;

    /// <summary>Names the hospitals that cannot take part in full, and says why.</summary>
    public IEnumerable<string> Describe()
    {
        var size = $"{(IsMasked ? MinTrained : needed + repeated + 1)} training patients";
        if (!Empty.IsEmpty)
            yield return $"Left out, because no {patient} has an outcome: {string.Join(", ", Empty)}.";
        if (!CanDeploy)
            yield return $"No hospital has the {size} that the starting policy needs for this study, so it can only be simulated.";
        if (allowed.Keys.Where(IsTestOnly).ToList() is { Count: > 0 } small)
            yield return $"Test-only (role: external), because the starting policy needs {size} for this study: "
                + $"{string.Join(", ", small)}.";
    }

    /// <summary>Counts a hospital's included patients with an outcome, and those of them who are not tested.</summary>
    private static (int All, int Train) Count(DraftPlan plan, DraftTable table, string cell)
    {
        DraftColumn Own(DraftColumn common) => CommonColumns.Named(table, common.Name)!;
        var outcomes = new[] { plan.Outcome, plan.Time, plan.Event }.OfType<DraftColumn>()
            .Select(c => (Own(c).Cells, Missing: DraftGuess.Missing(c))).ToList();
        var rows = plan.PatientOf(table).Cells.Index().Where(row => (plan.Site is null || plan.Site.Cells[row.Index] == cell)
            && plan.Criteria.Includes(table, row.Index)
            && outcomes.TrueForAll(o => o.Cells[row.Index] is { Length: > 0 } value && !o.Missing.Contains(value)))
            .DistinctBy(row => row.Item).ToList();
        return (rows.Count, plan.Split is { } column && Own(column) is var split
            ? rows.Count(row => CodeNormaliser.KeyOf(split.Cells[row.Index]) == "train")
            : rows.Count - (int)Math.Ceiling(rows.Count * TestShare));
    }
}
