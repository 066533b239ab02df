namespace Lamella.Pathology;

/// <summary>
/// Converts a patient's clinical values into model inputs. It replaces a missing number with the median of the site's training patients,
/// and a missing code with the most frequent one (the first in the dictionary among equals). If a site never measured a variable, a number
/// becomes 0 after standardisation and a code all zeros. External sites use all their patients instead of training patients.
/// </summary>
internal sealed class CovariateEncoder
{
    private readonly ImmutableArray<Variable> variables;
    private readonly ImmutableArray<double> fill;

    private CovariateEncoder(StudyProtocol protocol, ImmutableArray<Variable> variables, ImmutableArray<CohortPatient> rows)
    {
        this.variables = variables;
        Columns = CovariateLayout.Columns(protocol);
        fill = [.. variables.Select((v, i) => FillOf(v, [.. rows.Select(p => p.Values[i]).Where(x => !double.IsNaN(x))]))];
    }

    /// <summary>Gets the column names (<see cref="CovariateLayout"/>).</summary>
    public ImmutableArray<string> Columns { get; }

    /// <summary>Gets the number of numeric columns, which come first.</summary>
    public int Numbers => variables.Count(v => v.Type == VariableType.Number);

    /// <summary>
    /// Gets whether a study fills gaps from a hospital's patients. A finished model is tested as others will use it, so nothing is learned
    /// from its test patients. With noise, no patient's value may fill the gap of another.
    /// </summary>
    public static bool FillsGaps(StudyProtocol protocol, bool isolatesPatients) => !protocol.IsEvaluation && !isolatesPatients;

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
    /// They are the same for every seed.
    /// </summary>
    public ColumnSums KnownSums(Cohort cohort) => Sums(cohort.Summed, (patient, variable) => patient.Values[variable]);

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
        Standardisation.Site => Standardiser.FromSums([Sums(patients, ValueOf)]),
        Standardisation.Declared => new Standardiser([.. Declared(v => v.Typical)], [.. Declared(v => v.Spread)]),
        Standardisation.Federated => Standardiser.FromSums(sums),
        _ => Standardiser.Identity(Numbers),
    };

    /// <summary>Encodes a patient, with one value for each of <see cref="Columns"/>.</summary>
    public float[] Encode(CohortPatient patient, Standardiser standardiser)
    {
        var row = new float[Columns.Length];
        var (column, number) = (0, 0);
        for (var i = 0; i < variables.Length; i++)
        {
            var value = ValueOf(patient, i);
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
