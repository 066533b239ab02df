namespace Lamella.Federation;

/// <summary>Finds the ways in which the values of one variable give away the outcome.</summary>
internal sealed class LeakSigns(bool isNumber, (double Value, float Outcome, float Time)[] patients)
{
    /// <summary>Minimum number of patients on each side of a comparison.</summary>
    private const int MinPatients = 10;

    /// <summary>AUC or rank correlation that deserves a look. The size of a lesion reaches it for the diagnosis of its slide.</summary>
    private const double Strong = 0.98;

    /// <summary>AUC or rank correlation of a variable that restates the outcome.</summary>
    private const double NearlyPerfect = 0.995;

    /// <summary>Probability below which a group lacks an outcome for a reason. It is low, because tables have many codes.</summary>
    private const double ByChance = 1e-6;

    private readonly (double Value, float Outcome, float Time)[] known = Array.FindAll(patients, p => !double.IsNaN(p.Value));

    public IEnumerable<OutcomeLeak> Find(TaskSpec task) => (task switch
    {
        RegressionTask => OfQuantity(p => p.Outcome, "the outcome"),
        SurvivalTask => OfClasses().Concat(OfTime()),
        _ => OfClasses(),
    }).OfType<OutcomeLeak>();

    private IEnumerable<OutcomeLeak?> OfClasses()
    {
        foreach (var outcome in patients.Select(p => p.Outcome).Distinct().Order())
        {
            var values = Array.ConvertAll(known, p => (p.Value, IsIn: p.Outcome == outcome));
            if (!isNumber)
                yield return Decides("its code", values);
            else if (Separation(values) is >= Strong and var auc)
                yield return new OutcomeLeak($"it predicts the outcome on its own, with AUC {auc:0.000}",
                    auc >= NearlyPerfect && SmallerSide(values) >= 2 * MinPatients);
            foreach (var (subject, among, isInGroup) in Groups())
            {
                var split = Array.ConvertAll(among, p => (isInGroup(p.Value) ? 1.0 : 0, p.Outcome == outcome));
                yield return Decides(subject, split);

                // A measurement of 0, such as no lesion, may honestly rule out a class.
                if (!isNumber || among == patients)
                    yield return RulesOut(subject, split);
            }
        }
    }

    private IEnumerable<OutcomeLeak?> OfTime() =>
        OfQuantity(p => p.Time, "the survival time").OfType<OutcomeLeak>().Select(leak => leak with { IsOfTime = true });

    private IEnumerable<OutcomeLeak?> OfQuantity(Func<(double Value, float Outcome, float Time), float> quantity, string name)
    {
        if (isNumber && known.Length >= 2 * MinPatients
            && Math.Abs(RankCorrelation([.. known.Select(p => (float)p.Value)], [.. known.Select(quantity)])) is >= Strong and var rho)
            yield return new OutcomeLeak($"it follows {name}, with rank correlation {rho:0.000}", rho >= NearlyPerfect);
        foreach (var (subject, among, isInGroup) in Groups())
        {
            if (Separation([.. among.Select(p => ((double)quantity(p), isInGroup(p.Value)))]) is >= Strong and var auc)
                yield return new OutcomeLeak($"{subject} separates high from low values of {name}", auc >= NearlyPerfect);
        }
    }

    /// <summary>Gets the ways to divide patients in two: by a missing value, by each code, or by a number's most frequent value.</summary>
    private IEnumerable<(string Subject, (double Value, float Outcome, float Time)[] Among, Func<double, bool> IsInGroup)> Groups()
    {
        yield return ("whether it is missing", patients, double.IsNaN);
        var values = known.CountBy(p => p.Value).OrderByDescending(v => v.Value).ThenBy(v => v.Key).Select(v => v.Key);
        foreach (var value in isNumber ? values.Take(1) : values)
            yield return (isNumber ? "its most frequent value" : "one of its codes", known, v => v == value);
    }

    /// <summary>Checks whether knowing the group avoids more than nine in ten errors of guessing the class.</summary>
    private static OutcomeLeak? Decides(string subject, (double Value, bool IsIn)[] rows)
    {
        // A group of one or two patients often has one class by chance.
        var errors = rows.GroupBy(r => r.Value).GroupBy(g => g.Count() > 2 ? g.Key : double.NaN)
            .Sum(groups => SmallerSide([.. groups.SelectMany(g => g)]));
        return SmallerSide(rows) is >= MinPatients and var guessed && 10 * errors < guessed
            ? new OutcomeLeak($"{subject} gives away the outcome of nearly every patient", IsLikely: true) : null;
    }

    /// <summary>Checks whether one of two groups contains a whole class, and at most half of the other patients.</summary>
    private static OutcomeLeak? RulesOut(string subject, (double Value, bool IsIn)[] rows)
    {
        if (SmallerSide(rows) < MinPatients)
            return null;
        var all = rows.Count(r => r.IsIn);
        var (size, inside) = rows.GroupBy(r => r.Value).Select(g => (g.Count(), Inside: g.Count(r => r.IsIn))).MaxBy(g => g.Inside);
        var chance = Enumerable.Range(0, inside).Aggregate(1.0, (p, i) => p * (size - i) / (rows.Length - i));
        return inside >= 0.99 * all && 2 * (size - inside) <= rows.Length - all && chance < ByChance
            ? new OutcomeLeak($"{subject} rules out an outcome for many patients", IsLikely: 3 * inside >= size) : null;
    }

    private static int SmallerSide((double Value, bool IsIn)[] rows) => Math.Min(rows.Count(r => r.IsIn), rows.Count(r => !r.IsIn));

    /// <summary>Gets the AUC in its better direction; null with too few patients.</summary>
    private static double? Separation((double Value, bool IsIn)[] rows) =>
        SmallerSide(rows) >= MinPatients
        && RocAuc.Of([.. rows.Select(r => (float)r.Value)], [.. rows.Select(r => r.IsIn ? 1f : 0f)]) is { } auc
            ? Math.Max(auc, 1 - auc) : null;

    /// <summary>Gets Spearman's correlation; NaN if one side is constant.</summary>
    private static double RankCorrelation(float[] first, float[] second)
    {
        var x = LinearRankStatistic.Rank(first);
        var y = LinearRankStatistic.Rank(second);
        return x.Zip(y, (a, b) => a * b).Sum() / Math.Sqrt(x.Sum(a => a * a) * y.Sum(b => b * b));
    }
}
