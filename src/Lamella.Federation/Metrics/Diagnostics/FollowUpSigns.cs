namespace Lamella.Federation;

/// <summary>Finds the columns of a survival study that describe its follow-up: other endpoints, and states at the last contact.</summary>
/// <param name="events">1 for each patient with the event, else 0.</param>
internal sealed class FollowUpSigns(float[] events, float[] times, string[] hospitals)
{
    private const int MinPatients = 10, MaxPairedColumns = 60;

    /// <summary>Times are equal if their logarithms differ by less, since they may have been rounded in different units.</summary>
    private const double Rounding = 0.03;

    /// <summary>The odds ratio from which a column is the event of another endpoint. Strong risk factors reach half of it.</summary>
    private const double EventOdds = 10, NeighbourOdds = 3;

    /// <summary>
    /// The share of another event's times that lie beyond the follow-up of other patients. A marker of long survival has far fewer such
    /// values, in its tail, and they too lie within their own patients' follow-up.
    /// </summary>
    private const double MinLater = 0.05;

    /// <summary>Patients are compared within their hospital, since hospitals follow them for different times.</summary>
    private readonly int[][][] latestFirst = [.. Enumerable.Range(0, times.Length).GroupBy(i => hospitals[i])
        .Select(own => own.GroupBy(i => times[i]).OrderByDescending(tied => tied.Key).Select(tied => tied.ToArray()).ToArray())];

    /// <summary>Gets the distance to the patient with whose time a value is compared, to see what chance does.</summary>
    private int Shift => 1 + (times.Length / 3);

    /// <summary>Gets the sign of each column; null for none.</summary>
    /// <param name="columns">Each patient's number or index of a code; NaN if missing.</param>
    public OutcomeLeak?[] Find(IReadOnlyList<(Variable Variable, double[] Values)> columns)
    {
        var numbers = columns.Where(c => c.Variable.Type == VariableType.Number).ToList();
        var endpoints = numbers.Select(c => (c.Variable, IsEqual: FindEqual(c.Values))).Where(e => e.IsEqual is not null).ToList();
        var eventsOf = endpoints.SelectMany(e => FindEvents(columns, e.Variable, e.IsEqual!), (e, seen) => (Time: e.Variable, Event: seen))
            .ToList();
        return [.. columns.Select(c =>
            endpoints.Exists(e => e.Variable == c.Variable)
                ? new("it equals the survival time for many patients, like another endpoint", true)
            : eventsOf.Find(e => e.Event == c.Variable).Time is { } time ? new($"it is the event of {time.Name}", true)
            : c.Variable.Type == VariableType.Number && FindBound(c.Values) is { IsLikely: true } bound ? bound
            : numbers.Count <= MaxPairedColumns && c.Variable.Type == VariableType.Number
                && numbers.Find(other => GrowsWithTime(c.Values, other.Values)).Variable is { } start
                ? new($"its difference from {start.Name} is the survival time", true)
            : FindState(c.Values, c.Variable.Type == VariableType.Number)
                ?? (c.Variable.Type == VariableType.Number ? FindBound(c.Values) : null))];
    }

    /// <summary>Gets for each patient whether a column equals the time, in any unit; null if it does for few more than by chance.</summary>
    private bool?[]? FindEqual(double[] values)
    {
        double[] Ratios(int shift) => [.. values.Select((v, i) => Math.Log(v / times[(i + shift) % times.Length]))];
        static (int Count, double Low) Densest(double[] ratios)
        {
            double[] sorted = [.. ratios.Where(double.IsFinite).Order()];
            var best = (Count: 0, Low: 0.0);
            for (var (low, high) = (0, 0); high < sorted.Length; high++)
            {
                while (sorted[high] - sorted[low] > Rounding)
                    low++;
                best = high - low >= best.Count ? (high - low + 1, sorted[low]) : best;
            }

            return best;
        }

        var ratios = Ratios(0);
        var ((count, from), chance) = (Densest(ratios), Densest(Ratios(Shift)).Count);
        bool?[] isEqual = [.. ratios.Select(r => double.IsNaN(r) ? (bool?)null : r >= from && r - from <= Rounding)];

        // Other times lie on one side only, which a predictor that merely follows the time closely does not.
        var (below, above) = (ratios.Count(r => r < from - (2 * Rounding)), ratios.Count(r => r > from + (3 * Rounding)));
        return count - chance >= Math.Max(MinPatients, Math.Max(ratios.Count(double.IsFinite) / 10.0, 4 * Math.Sqrt(chance)))
            && Math.Min(below, above) <= count / 2 && times.Where((_, i) => isEqual[i] is true).Distinct().Count() >= MinPatients / 2
            ? isEqual : null;
    }

    /// <summary>Finds that a column's values lie within follow-up, although those of other patients often would not.</summary>
    private OutcomeLeak? FindBound(double[] values)
    {
        int CountLater(int shift) => values.Where((v, i) => v > times[(i + shift) % times.Length]).Count();
        return CountLater(Shift) is >= 2 * MinPatients and var chance && 2 * MinPatients * CountLater(0) <= chance
            ? new("it never exceeds the survival time, like the time of another event", chance >= MinLater * values.Count(v => v > 0))
            : null;
    }

    /// <summary>Finds the event of another endpoint. If no column clearly is, one beside its time needs less to be it.</summary>
    private static List<Variable> FindEvents(IReadOnlyList<(Variable Variable, double[] Values)> columns, Variable time, bool?[] isEqual)
    {
        var odds = columns.Select((c, place) => (c.Variable, Place: place, Odds: GetOdds(c.Values, isEqual))).ToList();
        var own = odds.Find(c => c.Variable == time).Place;
        return (odds.FindAll(c => c.Odds >= EventOdds) is [_, ..] clear ? clear
            : [.. odds.Where(c => Math.Abs(c.Place - own) == 1 && c.Odds >= NeighbourOdds).OrderByDescending(c => c.Odds).Take(1)])
            .ConvertAll(c => c.Variable);
    }

    /// <summary>
    /// Gets the odds ratio, 1 or more, between a column with two values and whether another endpoint's time differs from the study's; 1
    /// for other columns, and if it may be chance.
    /// </summary>
    private static double GetOdds(double[] values, bool?[] isEqual)
    {
        if (values.Where(double.IsFinite).Distinct().Take(3).ToList() is not [var one, var other])
            return 1;
        double Count(double value, bool equal) => 0.5 + values.Where((v, i) => v == value && isEqual[i] == equal).Count();
        var (a, b, c, d) = (Count(one, true), Count(one, false), Count(other, true), Count(other, false));
        var (all, cross) = (a + b + c + d, (a * d) - (b * c));
        return all * cross * cross >= 16 * (a + b) * (c + d) * (a + c) * (b + d) ? Math.Max(a * d / (b * c), b * c / (a * d)) : 1;
    }

    /// <summary>Gets whether a column is another plus the time, as the age at the last contact is.</summary>
    private bool GrowsWithTime(double[] values, double[] start)
    {
        var (n, x, y, xx, yy, xy) = (0, 0.0, 0.0, 0.0, 0.0, 0.0);

        for (var i = 0; i < times.Length; i++)
        {
            if (values[i] - start[i] is not (var d and not double.NaN))
                continue;
            (n, x, y, xx, yy, xy) = (n + 1, x + d, y + times[i], xx + (d * d), yy + ((double)times[i] * times[i]), xy + (d * times[i]));

        }

        // A column that hardly varies leaves the difference to the other one, which is judged by itself.
        var variation = xx - (x * x / n);
        return n >= 2 * MinPatients && (xy - (x * y / n)) / Math.Sqrt(variation * (yy - (y * y / n))) >= 0.97
            && Math.Min(VarianceOf(values), VarianceOf(start)) > variation / n / 10;
    }

    private static double VarianceOf(double[] values) =>
        Math.Pow(Spread.Of(values.Where(double.IsFinite).Select(v => (double?)v)).Deviation ?? 0, 2);

    /// <summary>
    /// Finds a group with more events and also less censoring than others at the same time of follow-up. A risk factor brings events, but
    /// does not change when follow-up ends without one. A state that is recorded at the end does.
    /// </summary>
    private OutcomeLeak? FindState(double[] values, bool isNumber)
    {
        var groups = values.Where(double.IsFinite).CountBy(v => v).Where(g => g.Value >= MinPatients).OrderByDescending(g => g.Value)
            .ToList();
        var signs = groups.Take(isNumber ? 1 : groups.Count)
            .Select(g => Array.ConvertAll(values, v => double.IsNaN(v) ? (bool?)null : v == g.Key))
            .Append(Array.ConvertAll(values, v => (bool?)double.IsNaN(v)))
            .Select(isIn => (Event: CompareHazards(isIn, 1), Censoring: CompareHazards(isIn, 0)))
            .Where(h => h.Event.Log * h.Censoring.Log < 0 && Math.Abs(h.Event.Log) >= Math.Log(2) && Math.Abs(h.Event.Z) >= 3.5
                && Math.Abs(h.Censoring.Log) >= Math.Log(1.5) && Math.Abs(h.Censoring.Z) >= 3).ToList();
        return signs.Count == 0 ? null : new OutcomeLeak("it foretells who is censored too, like a state at the last contact",
            IsLikely: signs.Exists(h => Math.Abs(h.Event.Log - h.Censoring.Log) >= Math.Log(EventOdds)));
    }

    /// <summary>Gets the logarithm of a group's hazard ratio for events or for censoring, and the log-rank test's z.</summary>
    private (double Log, double Z) CompareHazards(bool?[] isIn, float ending)
    {
        var (ended, observed, expected, variance) = (0.0, 0.0, 0.0, 0.0);
        foreach (var hospital in latestFirst)
        {
            var (atRisk, inside) = (0.0, 0.0);
            foreach (var tied in hospital)
            {
                (atRisk, inside) = (atRisk + tied.Count(i => isIn[i] is not null), inside + tied.Count(i => isIn[i] is true));
                var (count, share) = (tied.Count(i => events[i] == ending && isIn[i] is not null), inside / Math.Max(1, atRisk));
                (ended, observed) = (ended + count, observed + tied.Count(i => events[i] == ending && isIn[i] is true));
                (expected, variance) = (expected + (count * share), variance + (count * share * (1 - share)));
            }
        }

        return variance == 0 ? (0, 0)
            : (Math.Log((observed + 0.5) / (expected + 0.5) * (ended - expected + 0.5) / (ended - observed + 0.5)),
                (observed - expected) / Math.Sqrt(variance));
    }
}
