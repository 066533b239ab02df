namespace Lamella.Worker;

/// <summary>What kind of values a <see cref="Grouping"/> has, which says how likely they name people.</summary>
internal enum GroupingKind
{
    /// <summary>A column that is named like a patient's id.</summary>
    Named,

    /// <summary>A column of words, or of numbers that are written like ids.</summary>
    Column,

    /// <summary>The start of names that go on to count a person's slides.</summary>
    Counted,

    /// <summary>The ids without their letter case, signs and leading zeros.</summary>
    Spelling,

    /// <summary>A part of the ids, or of the files' paths.</summary>
    Name,
}

/// <summary>One way to join patients in groups: those with the same value of a column, or with the same part of a name.</summary>
internal sealed class Grouping
{
    /// <summary>The share of the groups within which a value must be the same.</summary>
    public const double MinAgreeing = 0.8;

    /// <summary>Fewer different values are a list of codes.</summary>
    private const int MinValues = 10;

    /// <summary>A group is small with this many ids, or with a tenth of all.</summary>
    private const int SmallSize = 10;

    /// <summary>The patients of each value.</summary>
    private readonly List<List<int>> members = [];

    /// <param name="values">Each patient's value; null if she has none.</param>
    public Grouping(string source, GroupingKind kind, IReadOnlyList<CheckedPatient> patients, string?[] values)
    {
        Source = source;
        Kind = kind;
        var known = Enumerable.Range(0, values.Length).Where(i => values[i] is not null).ToList();
        var distinct = values.OfType<string>().Distinct().Count();

        // Most parts of a name are the same for all patients, or new for each.
        if (distinct < MinValues || distinct == known.Count)
            return;

        members = [.. known.GroupBy(i => (patients[i].Hospital, values[i])).Select(same => same.ToList())];

        // A few large groups may be placeholders for an unknown id. More are hospitals or classes.
        var maxSize = Math.Max(SmallSize, known.Count / 10);
        Groups = members.FindAll(group => group.Count > 1 && group.Count <= maxSize);
        var inLarge = members.Where(group => group.Count > maxSize).Sum(group => group.Count);
        HasSmallGroups = Groups.Count > 0 && 4 * inLarge <= known.Count;
    }

    /// <summary>Gets the column's name; for a part of a name, the words that describe it.</summary>
    public string Source { get; }

    public GroupingKind Kind { get; }

    /// <summary>Gets the small groups with several patients.</summary>
    public List<List<int>> Groups { get; } = [];

    /// <summary>Gets whether it joins the patients as an id of people would.</summary>
    public bool HasSmallGroups { get; }

    /// <summary>
    /// Measures whether other values agree within the groups. The evidence is minus the logarithm of a bound on the chance that so many
    /// groups agree by accident. A group of s patients does so with the chance sum(p^s), over the shares p of the different values.
    /// </summary>
    /// <param name="other">Each patient's value; null if she has none.</param>
    /// <returns>The share of the groups that agree, and the evidence; null if no group has two known values.</returns>
    public (double Share, double Evidence)? MeasureAgreement(string?[] other)
    {
        var known = members.SelectMany(group => group).Select(i => other[i]).OfType<string>().ToList();
        var shares = known.CountBy(value => value).Select(same => (double)same.Value / known.Count).ToList();
        var chances = new Dictionary<int, double>();
        var tested = 0;
        var agreeing = 0;
        var evidence = 0.0;
        foreach (var group in Groups)
        {
            var values = group.Select(i => other[i]).OfType<string>().ToList();
            if (values.Count < 2)
                continue;

            tested++;
            if (values.Distinct().Count() > 1)
                continue;

            agreeing++;
            if (!chances.TryGetValue(values.Count, out var chance))
                chances[values.Count] = chance = shares.Sum(p => Math.Pow(p, values.Count));
            evidence -= Math.Log(chance);
        }

        // Any of the groups could have been those that agree.
        return tested == 0 ? null : ((double)agreeing / tested, evidence - Hypergeometric.LogChoose(tested, agreeing));
    }

    /// <summary>Measures how far apart the features within the groups are, as a share of their variance within a class.</summary>
    /// <returns>Null if too few pairs have features.</returns>
    public double? MeasureSpread(IReadOnlyList<CheckedPatient> patients)
    {
        const int MinPairs = 8, MinDimension = 4;
        var known = ListFeatures(patients);
        var groups = Groups.Select(group => ListFeatures(group.Select(i => patients[i]))).Where(own => own.Count > 1).ToList();
        var pairs = groups.Sum(own => own.Count - 1);
        if (pairs < MinPairs || known[0].Length < MinDimension || known.Exists(row => row.Length != known[0].Length))
            return null;

        // Slides of one subtype are alike too. An outcome with many values has no classes.
        var classes = patients.GroupBy(patient => patient.Outcome).Select(ListFeatures).Where(own => own.Count > 0).ToList();
        if (2 * classes.Count > groups.Count)
            classes = [known];

        // One minus the intraclass correlation, averaged over the features that vary.
        var shares = new List<double>();
        for (var feature = 0; feature < known[0].Length; feature++)
        {
            var total = PoolVariance(classes, feature);
            if (total > 0)
                shares.Add(PoolVariance(groups, feature) / total);
        }

        return shares.Count < MinDimension ? null : shares.Average();
    }

    private static List<float[]> ListFeatures(IEnumerable<CheckedPatient> some) => [.. some.Select(own => own.Features).OfType<float[]>()];

    private static double PoolVariance(List<List<float[]>> groups, int feature) =>
        groups.Sum(rows => SumSquares(rows, feature)) / groups.Sum(rows => rows.Count - 1);

    private static double SumSquares(List<float[]> rows, int feature)
    {
        var mean = rows.Average(row => (double)row[feature]);
        return rows.Sum(row => (row[feature] - mean) * (row[feature] - mean));
    }
}
