namespace Lamella.Evidence;

/// <summary>Describes patients at hand in the table of their characteristics.</summary>
/// <param name="smallestCell">The fewest patients whom a count may describe.</param>
internal sealed class PatientCharacteristics(StudyProtocol model, TalliedPatients members, int smallestCell)
{
    private static readonly double[] QuartileShares = [0.25, 0.5, 0.75];

    public ImmutableArray<CharacteristicRow> Describe() => Describe(members.Rows);

    /// <summary>Describes the patients of each outcome; empty for a number, and in a public record.</summary>
    public ImmutableArray<OutcomeColumn> DescribeByOutcome()
    {
        var outcome = new FirstTable(model).Variables[^1];
        if (outcome.Type != VariableType.Code || smallestCell > 1)
            return [];

        var columns = new List<OutcomeColumn>();
        foreach (var (code, name) in outcome.Codes.Index())
        {
            var patients = members.Rows.Where(row => row[^1] == code).ToList();
            if (patients.Count > 0)
                columns.Add(new OutcomeColumn($"{outcome.Name}: {name}", patients.Count, Describe(patients)));
        }

        return [.. columns];
    }

    public ImmutableArray<HospitalRows> DescribeByHospital()
    {
        var hospitals = members.ListStrata();
        var columns = Enumerable.Range(0, new FirstTable(model).Variables.Count);
        var shown = columns.Where(column => smallestCell == 1 || hospitals.All(own => IsSafe(own.Rows, column))).ToList();
        ImmutableArray<CharacteristicRow> DescribeShown(TalliedPatients own) => [.. shown.SelectMany(column => Describe(own.Rows, column))];
        return [.. hospitals.Select(own => new HospitalRows(own.Site!.Value, own.Scored.Count, DescribeShown(own)))];
    }

    private ImmutableArray<CharacteristicRow> Describe(IReadOnlyList<double[]> patients) =>
        [.. new FirstTable(model).Variables.SelectMany((_, column) => Describe(patients, column))];

    private IEnumerable<CharacteristicRow> Describe(IReadOnlyList<double[]> patients, int column)
    {
        var known = patients.Select(row => row[column]).Where(double.IsFinite).Order().ToList();
        var counted = Count(new FirstTable(model).Variables[column], known);

        // The mean of a number that nearly all patients share describes the others.
        var others = known.Count - known.CountBy(value => value).Select(same => same.Value).DefaultIfEmpty().Max();
        if (ShownCount.IsSmall(known.Count, smallestCell) || ShownCount.IsSmall(others, smallestCell))
            counted = counted with { Number = null, Quartiles = null };
        return CharacteristicRow.List(counted, patients.Count, smallestCell);
    }

    /// <summary>A row that one hospital hides would follow from the others and the total. Outcomes have a rule of their own.</summary>
    private bool IsSafe(IReadOnlyList<double[]> patients, int column) => column < new FirstTable(model).Variables.Count - 1
        && Describe(patients, column).All(row => row.Patients is { Value: not null } || row.Summary.Mean is not null);

    private static CountedVariable Count(Variable variable, List<double> sorted)
    {
        if (variable.Type == VariableType.Code)
            return new CountedVariable(variable, [.. variable.Codes.Select((_, code) => sorted.Count(value => value == code))]);
        if (sorted.Count == 0)
            return new CountedVariable(variable, [0]);

        var mean = sorted.Average();
        var variance = sorted.Sum(value => Math.Pow(value - mean, 2)) / Math.Max(1, sorted.Count - 1);
        var isWhole = sorted.TrueForAll(double.IsInteger);
        return new CountedVariable(variable, [sorted.Count])
        {
            Number = new NumberSummary(sorted.Count, mean, Math.Sqrt(variance), Margin: 0, isWhole, HasNegatives: sorted[0] < 0),
            Quartiles = [.. QuartileShares.Select(share => GetQuantile(sorted, share))],
        };
    }

    /// <summary>Interpolates between two neighbours, as R and spreadsheets do (type 7 of Hyndman and Fan 1996).</summary>
    private static double GetQuantile(List<double> sorted, double share)
    {
        var place = share * (sorted.Count - 1);
        var value = double.Lerp(sorted[(int)place], sorted[(int)Math.Ceiling(place)], place % 1);
        return double.IsInteger(value) ? value : FirstTable.Short(value);
    }
}
