namespace Lamella.Pathology;

/// <summary>
/// Converts a patient's clinical values into model inputs. It replaces a missing number with the median of the site's training patients,
/// and a missing code with the most frequent one (the first in the dictionary among equals). If a site never measured a variable, a number
/// becomes 0 after standardisation and a code all zeros; so does what too few training patients have
/// (<see cref="InputSpec.SmallestGroup"/>). External sites use all their patients instead of training patients.
/// </summary>
internal sealed class CovariateEncoder
{
    private readonly ImmutableArray<Variable> variables;
    private readonly ImmutableArray<double> fill;

    /// <summary>For each variable the values that are hidden.</summary>
    private readonly ImmutableArray<double[]> hidden;
    private readonly int smallestGroup;

    private CovariateEncoder(StudyProtocol protocol, ImmutableArray<Variable> variables, ImmutableArray<CohortPatient> rows)
    {
        (this.variables, smallestGroup, Columns) = (variables, protocol.Inputs.SmallestGroup ?? 1, CovariateLayout.Columns(protocol));
        fill = [.. variables.Select((v, i) => FillOf(v, [.. rows.Select(p => p.Values[i]).Where(x => !double.IsNaN(x))]))];
        hidden = HideDifferences(
            [.. variables.Select((v, i) => HiddenOf(v, [.. rows.Select(p => ValueOf(p, i)).Where(x => !double.IsNaN(x))]))], rows);
    }

    /// <summary>Gets the column names (<see cref="CovariateLayout"/>).</summary>
    public ImmutableArray<string> Columns { get; }

    /// <summary>Gets the number of numeric columns, which come first.</summary>
    public int Numbers => variables.Count(v => v.Type == VariableType.Number);

    /// <summary>Creates an encoder with the replacement values of a site's cohort.</summary>
    public static CovariateEncoder Fit(StudyProtocol protocol, Cohort cohort)
    {
        var variables = protocol.Inputs.Clinical.Select(name => protocol.Dictionary.First(v => v.Name == name)).ToImmutableArray();
        return new CovariateEncoder(protocol, variables,
            cohort.Train.IsEmpty ? cohort.Test : cohort.Train.RemoveAll(p => cohort.Validation.Contains(p.Id)));
    }

    /// <summary>Creates an encoder for patients of no study. Nothing is learned from them: what is missing counts as average.</summary>
    public static CovariateEncoder ForOthers(StudyProtocol protocol) => Fit(protocol,
        new Cohort(default, [], [], []) { Drawn = [], DrawnTests = [], Summed = [] });

    /// <summary>
    /// Calculates the sums that leave the site for federated standardisation: count, sum and sum of squares of each number's known values.
    /// They are the same for every seed. A number that all but few patients share is as one never measured: its sums describe those few.
    /// </summary>
    public ColumnSums KnownSums(Cohort cohort)
    {
        var sums = Sums(cohort.Summed, (patient, variable) => patient.Values[variable]);
        var isShown = variables.Index().Where(v => v.Item.Type == VariableType.Number).Select(v =>
            HiddenOf(v.Item, [.. cohort.Summed.Select(p => p.Values[v.Index]).Where(x => !double.IsNaN(x))]).Length == 0).ToArray();
        return new ColumnSums([.. sums.Count.Select((n, c) => isShown[c] ? n : 0)],
            [.. sums.Sum.Select((x, c) => isShown[c] ? x : 0)], [.. sums.SumOfSquares.Select((x, c) => isShown[c] ? x : 0)]);
    }

    /// <summary>Calculates the sums of patients after missing numbers were replaced.</summary>
    public ColumnSums FilledSums(IEnumerable<CohortPatient> patients) => Sums(patients, ValueOf);

    private ColumnSums Sums(IEnumerable<CohortPatient> patients, Func<CohortPatient, int, double> valueOf)
    {
        var (count, sum, squares) = (new long[Numbers], new double[Numbers], new double[Numbers]);
        foreach (var patient in patients)
        {
            var column = 0;
            for (var i = 0; i < variables.Length; i++)
            {
                if (variables[i].Type != VariableType.Number)
                    continue;
                if (valueOf(patient, i) is var value && !double.IsNaN(value))
                    (count[column], sum[column], squares[column]) = (count[column] + 1, sum[column] + value,
                        squares[column] + (value * value));
                column++;
            }
        }

        return new ColumnSums([.. count], [.. sum], [.. squares]);
    }

    /// <summary>
    /// Creates the standardiser for a rule: none, the dictionary's values, the site's own <paramref name="patients"/>, or the
    /// <paramref name="sums"/> of all training sites (in site-id order).
    /// </summary>
    public Standardiser Standardise(Standardisation rule, IEnumerable<CohortPatient> patients, IEnumerable<ColumnSums> sums) => rule switch
    {
        Standardisation.Site => Standardiser.FromSums([FilledSums(patients)]),
        Standardisation.Declared => new Standardiser([.. Declared(v => v.Typical)], [.. Declared(v => v.Spread)]),
        Standardisation.Federated or Standardisation.Harmonised => Standardiser.FromSums(sums),
        _ => Standardiser.Identity(Numbers),
    };

    /// <summary>Encodes a patient, with one value for each of <see cref="Columns"/>.</summary>
    /// <param name="isTested">Whether the patient only tests models, which then know rare codes from other sites.</param>
    public float[] Encode(CohortPatient patient, Standardiser standardiser, bool isTested = false)
    {
        var row = new float[Columns.Length];
        var (column, number) = (0, 0);
        for (var i = 0; i < variables.Length; i++)
        {
            var value = !isTested && hidden[i].Contains(ValueOf(patient, i)) ? double.NaN : ValueOf(patient, i);
            if (variables[i].Type == VariableType.Number)
            {
                row[column++] = double.IsNaN(value) ? 0 : (float)((value - standardiser.Mean[number]) / standardiser.Deviation[number]);
                number++;
            }
            else
            {
                if (!double.IsNaN(value))
                    row[column + (int)value] = 1;
                column += variables[i].Codes.Length;
            }
        }

        return row;
    }

    private IEnumerable<double> Declared(Func<Variable, double?> what) =>
        variables.Where(v => v.Type == VariableType.Number).Select(v => what(v)!.Value);

    private double ValueOf(CohortPatient patient, int variable) =>
        double.IsNaN(patient.Values[variable]) ? fill[variable] : patient.Values[variable];

    /// <summary>
    /// Gets the codes that too few patients have, or all values of a number that all but few share. Hidden patients must be enough
    /// together, since all others less those with a code are they.
    /// </summary>
    private double[] HiddenOf(Variable variable, List<double> values)
    {
        var groups = values.CountBy(v => v).Select(g => (Value: g.Key, Count: g.Value)).OrderBy(g => g.Count).ThenBy(g => g.Value).ToList();
        if (groups.Count == 0 || groups[0].Count >= smallestGroup)
            return [];
        if (variable.Type == VariableType.Number)
            return groups.Count > 1 && values.Count - groups[^1].Count < smallestGroup ? [.. groups.Select(g => g.Value)] : [];
        var count = 0;
        var hiding = new List<double>();
        foreach (var (value, patients) in groups)
        {
            if (patients >= smallestGroup && count >= smallestGroup)
                break;
            hiding.Add(value);
            count += patients;
        }

        return [.. hiding];
    }

    /// <summary>
    /// Also hides a variable if one of its groups differs from a group of an earlier one by too few patients: one column less the other is
    /// a sum over these.
    /// </summary>
    private ImmutableArray<double[]> HideDifferences(double[][] hiding, ImmutableArray<CohortPatient> rows)
    {
        var shown = new List<bool[]>();
        for (var i = 0; i < variables.Length; i++)
        {
            var values = rows.Select(p => ValueOf(p, i)).ToArray();
            var seen = Array.ConvertAll(values, v => hiding[i].Contains(v) ? double.NaN : v);
            var kinds = seen.Distinct().ToList();
            if (kinds.Count < 2 || (variables[i].Type == VariableType.Number && kinds.Count > 2))
                continue;
            var groups = kinds.ConvertAll(kind => Array.ConvertAll(seen, v => v.Equals(kind)));
            if (groups.Exists(g => shown.Exists(other => AreFew(g.Zip(other).Count(p => p.First != p.Second)))))
                hiding[i] = [.. values.Distinct()];
            else
                shown.AddRange(groups);
        }

        return [.. hiding];

        bool AreFew(int different) => Math.Min(different, rows.Length - different) is > 0 and var few && few < smallestGroup;
    }

    private static double FillOf(Variable variable, List<double> known)
    {
        if (known.Count == 0)
            return double.NaN;
        if (variable.Type == VariableType.Code)
            return known.GroupBy(x => x).OrderByDescending(g => g.Count()).ThenBy(g => g.Key).First().Key;
        known.Sort();
        return known.Count % 2 == 1 ? known[known.Count / 2] : (known[(known.Count / 2) - 1] + known[known.Count / 2]) / 2;
    }
}
