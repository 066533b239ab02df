namespace Lamella.Federation;

/// <summary>Finds the columns of a survival study that restate its time, as other endpoints do.</summary>
internal sealed class FollowUpSigns(float[] times)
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
        return [.. columns.Select(column => FindReason(column.Variable, column.Values))];

        OutcomeLeak? FindReason(Variable variable, double[] values)
        {
            if (endpoints.Exists(endpoint => endpoint.Variable == variable))
                return new("it equals the survival time for many patients, like another endpoint", IsLikely: true);
            if (eventsOf.Find(endpoint => endpoint.Event == variable).Time is { } time)
                return new($"it is the event of {time.Name}", IsLikely: true);
            if (variable.Type != VariableType.Number)
                return null;
            if (IsWithinFollowUp(values))
                return new("it never exceeds the survival time, like the time of another event", IsLikely: true);
            if (numbers.Count <= MaxPairedColumns && numbers.Find(other => GrowsWithTime(values, other.Values)).Variable is { } start)
                return new($"its difference from {start.Name} is the survival time", IsLikely: true);
            return null;
        }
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

    /// <summary>Gets whether a column's values lie within follow-up, although those of other patients often would not.</summary>
    private bool IsWithinFollowUp(double[] values)
    {
        int CountLater(int shift) => values.Where((v, i) => v > times[(i + shift) % times.Length]).Count();
        var byChance = CountLater(Shift);
        var needed = Math.Max(2 * MinPatients * Math.Max(1, CountLater(0)), MinLater * values.Count(value => value > 0));
        return byChance >= needed;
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
}
