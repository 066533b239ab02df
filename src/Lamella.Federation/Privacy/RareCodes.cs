namespace Lamella.Federation;

/// <summary>
/// Finds the clinical columns that describe few patients of the whole federation, by one masked sum of capped counts. A gradient's entry
/// for such a column is a sum over those few; so is the difference of two columns that nearly agree, and what a variable's other codes
/// leave over. This is a measured heuristic, not a guarantee.
/// </summary>
internal sealed class RareCodes
{
    /// <summary>What one hospital adds to a count at most, unless the protocol calls a group of that size common.</summary>
    public const double Cap = 10;

    /// <summary>The smallest count of a column that stays.</summary>
    public const double MinCount = 15;

    /// <summary>Standard deviation of the noise on each count, over all hospitals.</summary>
    public const double Noise = 1;

    /// <summary>The smallest <see cref="SecureAggregationSpec.CommonCode"/>, which drafts have too.</summary>
    internal const int MinCommon = 30;

    /// <summary>A count that noise does not bring below the minimum.</summary>
    private const double SureCount = MinCount + (5 * Noise);

    /// <summary>Maximum number of columns that are compared in pairs.</summary>
    private const int MaxPaired = 512;

    private readonly (string Name, Variable Variable)[] columns;
    private readonly (int First, int Second)[] pairs;
    private readonly int? common;
    private readonly double cap;

    /// <summary>The variables whose dropped codes get substitutes (<see cref="MergedCodes"/>).</summary>
    private readonly List<Variable> merged;

    public RareCodes(StudyProtocol model)
    {
        var variables = model.Inputs.Clinical.Select(name => model.Dictionary.First(v => v.Name == name));
        columns = [.. variables.SelectMany(v => CovariateLayout.Columns([v], [v.Name]).Select(name => (name, v)))];
        var paired = Enumerable.Range(0, columns.Length).Where(c => columns[c].Variable.Typical is null or (>= 0 and <= 1))
            .Take(MaxPaired).ToList();
        pairs = [.. from second in paired
                    from first in paired
                    where first < second && columns[first].Variable.Name != columns[second].Variable.Name
                    select (first, second)];
        common = model.Plan.CommonCode;
        merged = model.Plan.MergesRareCodes ? [.. MergedCodes.ListMergeable(model.Dictionary, model.Inputs.Clinical)] : [];

        // The cap leaves some patients in a count when a hospital subtracts its own. A single hospital must reach the minimum alone.
        cap = model.MainSites.Length == 1 && NoiseShares.EachAddsAll(model) ? SureCount : Cap;
        ParameterSpec counts = new("counts", [columns.Length + pairs.Length, 2], InitLaw.Zeros, 0);
        Format = new VectorFormat(new ParameterManifest([counts]), [""]);
    }

    /// <summary>Gets the format of a hospital's counts.</summary>
    public VectorFormat Format { get; }

    /// <summary>Counts a hospital's patients: who has each code and who has not, then where two columns agree and differ.</summary>
    /// <param name="rows">The columns of each patient, not scaled.</param>
    /// <param name="weights">The secret weight of each patient.</param>
    public double[] Count(IReadOnlyList<double[]> rows, IReadOnlyList<double> weights)
    {
        var isBinary = Enumerable.Range(0, columns.Length).Select(c => rows.All(row => row[c] is 0 or 1)).ToArray();
        var counts = new List<double>();
        for (var c = 0; c < columns.Length; c++)
        {
            var usual = isBinary[c] ? 0 : rows.CountBy(row => row[c]).MaxBy(value => value.Value).Key;
            counts.AddRange(Sum(row => row[c] != usual), Sum(row => !isBinary[c] || row[c] == 0));
        }

        foreach (var (first, second) in pairs)
        {
            var areBinary = isBinary[first] && isBinary[second];
            counts.AddRange(Sum(row => !areBinary || row[first] == row[second]), Sum(row => row[first] != row[second]));
        }

        return [.. counts];

        double Sum(Func<double[], bool> isCounted)
        {
            var sum = 0.0;
            for (var patient = 0; patient < rows.Count && sum < (common ?? cap); patient++)
                sum += isCounted(rows[patient]) ? weights[patient] : 0;

            return sum >= common ? SureCount : Math.Min(cap, sum);
        }
    }

    /// <summary>Gets the columns that no model of the attempt uses, from the counts of all hospitals.</summary>
    public ImmutableArray<string> Choose(double[] totals)
    {
        bool IsRare(int place) => Math.Min(totals[2 * place], totals[(2 * place) + 1]) < MinCount;
        var isDropped = Enumerable.Range(0, columns.Length).Select(IsRare).ToArray();
        foreach (var (place, (first, second)) in pairs.Index())
            isDropped[second] |= !isDropped[first] && IsRare(columns.Length + place);

        // All patients less those with the remaining codes are those with the dropped ones, unless these were merged.
        var unmerged = Enumerable.Range(0, columns.Length).Where(c => !merged.Contains(columns[c].Variable));
        foreach (var codes in unmerged.GroupBy(c => columns[c].Variable.Name))
        {
            if (codes.Any(c => isDropped[c]) && codes.Any(c => !isDropped[c]) && codes.All(c => !isDropped[c] || totals[2 * c] < MinCount))
                isDropped[codes.Last(c => !isDropped[c])] = true;
        }

        return [.. columns.Where((_, c) => isDropped[c]).Select(c => c.Name)];
    }

    /// <summary>Gets what the sum of all hospitals' files tells.</summary>
    internal MaskedTotals Read(double[] sums) => new() { Dropped = Choose(sums) };
}
