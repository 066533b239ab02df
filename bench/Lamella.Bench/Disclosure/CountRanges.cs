namespace Lamella.Bench;

/// <summary>
/// Finds how far a sum of counts can move while all stated ranges hold, by the simplex method with Bland's rule. The unknowns are the
/// rises and falls from the true counts, so the search starts at a feasible point.
/// </summary>
internal sealed class CountRanges
{
    private const double Tolerance = 1e-7;

    /// <summary>Each row is <c>a x &lt;= b</c>, with b last.</summary>
    private readonly List<double[]> constraints = [];

    public CountRanges(IReadOnlyList<int> trueCounts)
    {
        // No count can fall below 0.
        foreach (var (place, count) in trueCounts.Index())
            constraints.Add(CreateRow([.. trueCounts.Select((_, other) => other == place)], sign: -1, count));
    }

    /// <summary>Limits how far the sum of some counts can fall and rise.</summary>
    public void Limit(bool[] summed, int fall, int rise)
    {
        constraints.Add(CreateRow(summed, sign: -1, fall));
        constraints.Add(CreateRow(summed, sign: 1, rise));
    }

    /// <summary>Gets whether a sum can neither rise nor fall by a whole patient.</summary>
    public bool IsDetermined(bool[] summed) => !CanMove(summed, sign: 1) && !CanMove(summed, sign: -1);

    private static double[] CreateRow(bool[] summed, int sign, int bound)
    {
        var rises = Array.ConvertAll(summed, isIn => isIn ? sign : 0.0);
        return [.. rises, .. rises.Select(weight => -weight), bound];
    }

    /// <summary>Exchanges the variable of a row with that of a column.</summary>
    private static void Pivot(List<double[]> table, double[] pivotRow, int column)
    {
        var pivot = pivotRow[column];
        pivotRow[column] = 1;
        for (var i = 0; i < pivotRow.Length; i++)
            pivotRow[i] /= pivot;
        foreach (var row in table.Where(row => row != pivotRow && row[column] != 0))
        {
            var factor = row[column];
            row[column] = 0;
            for (var i = 0; i < row.Length; i++)
                row[i] -= factor * pivotRow[i];
        }
    }

    private bool CanMove(bool[] summed, int sign)
    {
        var objective = CreateRow(summed, -sign, bound: 0);
        List<double[]> table = [.. constraints.Select(row => row.ToArray()), objective];
        var columnNames = Enumerable.Range(0, objective.Length - 1).ToArray();
        var rowNames = Enumerable.Range(objective.Length, constraints.Count).ToArray();
        while (objective[^1] < 1 - Tolerance)
        {
            var improving = Enumerable.Range(0, columnNames.Length).Where(i => objective[i] < -Tolerance).ToList();
            if (improving.Count == 0)
                return false;
            var column = improving.MinBy(i => columnNames[i]);
            var limiting = Enumerable.Range(0, rowNames.Length).Where(i => table[i][column] > Tolerance).ToList();
            if (limiting.Count == 0)
                return true;
            var row = limiting.MinBy(i => (Math.Round(table[i][^1] / table[i][column], 7), rowNames[i]));
            Pivot(table, table[row], column);
            (rowNames[row], columnNames[column]) = (columnNames[column], rowNames[row]);
        }

        return true;
    }
}
