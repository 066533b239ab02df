namespace Lamella.Federation;

/// <summary>
/// Describes the patients of all hospitals together, as the first table of a paper does. Its sums travel with the counts of codes, under
/// the same secret weights and noise, so its figures are approximate and two tables do not differ by one patient alone.
/// </summary>
public sealed class FirstTable(StudyProtocol model)
{
    /// <summary>Sums of a number: known values, their sum and their squares, in its declared scale.</summary>
    private const int NumberSums = 3;

    private readonly Variable[] variables =
        [.. model.Inputs.Clinical.Select(name => model.Dictionary.First(v => v.Name == name)), OutcomeOf(model)];

    /// <summary>Gets the number of sums: all patients, then those of each variable and of the outcome.</summary>
    public int Length => 1 + variables.Sum(LengthOf);

    /// <summary>Sums a hospital's patients.</summary>
    /// <param name="rows">Each patient's clinical values, then the outcome: a number or the index of a code; NaN if missing.</param>
    /// <param name="weights">The secret weight of each patient.</param>
    public double[] Sum(IReadOnlyList<double[]> rows, IReadOnlyList<double> weights)
    {
        double Total(int variable, Func<double, double> of) =>
            rows.Zip(weights, (row, weight) => double.IsNaN(row[variable]) ? 0 : weight * of(row[variable])).Sum();
        return [weights.Sum(), .. variables.SelectMany((v, i) => Enumerable.Range(0, LengthOf(v)).Select(k => v.Type == VariableType.Code
            ? Total(i, code => code == k ? 1 : 0) : Total(i, x => Math.Pow((x - v.Typical!.Value) / v.Spread!.Value, k))))];
    }

    /// <summary>Gets the rows from the sums of all hospitals. A group below the smallest cell has no figure.</summary>
    public ImmutableArray<TableRowSummary> Describe(ReadOnlySpan<double> totals)
    {
        var (rows, all, minimum) = (ImmutableArray.CreateBuilder<TableRowSummary>(), totals[0], Math.Max(1, model.Reporting.MinimumCell));
        double Percent(double count) => Math.Clamp(Math.Round(100 * count / all), 0, 100);
        totals = totals[1..];
        foreach (var variable in variables.Where(v => LengthOf(v) > 0))
        {
            var sums = totals[..LengthOf(variable)].ToArray();
            totals = totals[sums.Length..];
            var known = variable.Type == VariableType.Code ? sums.Sum() : sums[0];
            if (variable.Type == VariableType.Code)
            {
                // One withheld group would follow from the others, so the next smallest is withheld too.
                var cut = sums.Count(n => n < minimum) == 1 && sums.Length > 1 ? Math.BitIncrement(sums.Order().ElementAt(1)) : minimum;
                rows.AddRange(variable.Codes.Zip(sums, (code, n) =>
                    new TableRowSummary($"{variable.Name}: {code}", n < cut ? null : Percent(n))));
            }
            else
            {
                var (mean, spread) = (sums[1] / known, variable.Spread!.Value);
                rows.Add(known < minimum ? new(variable.Name) : new(variable.Name, null, Short(variable.Typical!.Value + (spread * mean)),
                    Short(spread * Math.Sqrt(Math.Max(0, (sums[2] / known) - (mean * mean))))));
            }

            // Noise alone must not pass for missing values.
            if (all - known >= minimum + (2 * RareCodes.Noise * Math.Sqrt(sums.Length + 1)))
                rows.Add(new TableRowSummary($"{variable.Name}, missing", Percent(all - known)));
        }

        return rows.ToImmutable();
    }

    /// <summary>A number without a declared scale is left out, since the noise would have no measure.</summary>
    private static int LengthOf(Variable variable) =>
        variable.Type == VariableType.Code ? variable.Codes.Length : variable is { Typical: not null, Spread: not null } ? NumberSums : 0;

    private static Variable OutcomeOf(StudyProtocol model)
    {
        Variable Coded(string name, ImmutableArray<string> codes) =>
            new() { Name = name, Type = VariableType.Code, Codes = codes, KnownAt = KnownAt.Later };
        return model.Task switch
        {
            BinaryTask task => Coded(task.Outcome, ["other", task.PositiveName]),
            MulticlassTask task => Coded(task.Outcome, task.Classes),
            SurvivalTask task => Coded(task.Event, ["censored", "event"]),
            var task => model.Dictionary.First(v => v.Name == task.OutcomeVariables[0]),
        };
    }

    private static double Short(double value) =>
        double.Parse(value.ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}

/// <summary>A row of a <see cref="FirstTable"/>; without any figure it is withheld.</summary>
/// <param name="Percent">The share of all patients who have a code, or who lack a value.</param>
/// <param name="Mean">The mean of a number.</param>
/// <param name="Deviation">Its standard deviation.</param>
public sealed record TableRowSummary(string Label, double? Percent = null, double? Mean = null, double? Deviation = null);
