namespace Lamella.Federation;

/// <summary>
/// The variables of a paper's first table, which describes the patients of all hospitals together. Stored studies have noisy sums of them.
/// </summary>
internal sealed class FirstTable(StudyProtocol model)
{
    /// <summary>Sums of a number: known values, their sum and their squares, in its declared scale.</summary>
    private const int NumberSums = 3;

    private readonly Variable[] variables =
        [.. model.Inputs.Clinical.Select(name => model.Dictionary.First(v => v.Name == name)), OutcomeOf(model)];

    /// <summary>Gets the number of sums: all patients, then those of each variable and of the outcome.</summary>
    public int Length => 1 + variables.Sum(LengthOf);

    /// <summary>Gets the clinical variables and then the outcome, as in a patient's row.</summary>
    internal IReadOnlyList<Variable> Variables => variables;

    private int Minimum => Math.Max(1, model.Reporting.MinimumCell);

    /// <summary>Gets the rows from the sums of all hospitals. A group below the smallest cell has no figure.</summary>
    public ImmutableArray<TableRowSummary> Describe(ReadOnlySpan<double> totals)
    {
        var patients = (int)Math.Max(1, Math.Round(totals[0]));
        var rows = new List<TableRowSummary>();
        var start = 1;
        foreach (var variable in variables.Where(v => LengthOf(v) > 0))
        {
            var sums = totals.Slice(start, LengthOf(variable)).ToArray();
            start += sums.Length;
            var known = variable.Type == VariableType.Code ? sums.Sum() : sums[0];

            // Noise alone must not pass for missing values, and no outcome is missing.
            var hasGaps = start < Length && patients - known >= Minimum + (2 * RareCodes.Noise * Math.Sqrt(sums.Length + 1));
            var missing = hasGaps ? (int)Math.Min(patients, Math.Round(patients - known)) : 0;
            var missingPercent = (int)Math.Round(100.0 * missing / patients);
            if (variable.Type == VariableType.Code)
                rows.AddRange(DescribeCodes(variable, WholeCounts.Fit(sums, patients - missing), patients, 100 - missingPercent));
            else
                rows.Add(DescribeNumber(variable, sums));
            if (hasGaps)
                rows.Add(new TableRowSummary($"{variable.Name}, missing", missingPercent));
        }

        return [.. rows];
    }

    /// <param name="knownPercent">What the percentages of the codes add up to.</param>
    private IEnumerable<TableRowSummary> DescribeCodes(Variable variable, int[] counts, int patients, int knownPercent)
    {
        // One withheld group would follow from the others, so the next smallest is withheld too.
        var hasOneSmallGroup = counts.Count(count => count < Minimum) == 1 && counts.Length > 1;
        var minShown = hasOneSmallGroup ? counts.Order().ElementAt(1) + 1 : Minimum;
        var percents = WholeCounts.Fit(Array.ConvertAll(counts, count => 100.0 * count / patients), knownPercent);
        foreach (var (i, code) in variable.Codes.Index())
            yield return new TableRowSummary($"{variable.Name}: {code}", counts[i] < minShown ? null : percents[i]);
    }

    private TableRowSummary DescribeNumber(Variable variable, double[] sums)
    {
        var known = sums[0];
        if (known < Minimum || CappedSum.IsReached(sums[2]))
            return new TableRowSummary(variable.Name);
        var mean = sums[1] / known;
        var deviation = Math.Sqrt(Math.Max(0, (sums[2] / known) - (mean * mean)));
        var spread = variable.Spread!.Value;
        return new TableRowSummary(variable.Name, null, Short(variable.Typical!.Value + (spread * mean)), Short(spread * deviation));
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
            BinaryTask task => Coded(task.Outcome, [new StudyWords(model).NegativeClass, task.PositiveName]),
            MulticlassTask task => Coded(task.Outcome, task.Classes),
            SurvivalTask task => Coded(task.Event, ["censored", "event"]),
            var task => model.Dictionary.First(v => v.Name == task.OutcomeVariables[0]),
        };
    }

    /// <summary>Rounds to three significant digits.</summary>
    internal static double Short(double value) =>
        double.Parse(value.ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}

/// <summary>A row of a <see cref="FirstTable"/>; without any figure it is withheld.</summary>
/// <param name="Percent">The share of all patients who have a code, or who lack a value.</param>
/// <param name="Mean">The mean of a number.</param>
/// <param name="Deviation">Its standard deviation.</param>
internal sealed record TableRowSummary(string Label, double? Percent = null, double? Mean = null, double? Deviation = null);
