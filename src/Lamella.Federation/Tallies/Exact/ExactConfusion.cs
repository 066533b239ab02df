namespace Lamella.Federation;

/// <summary>
/// Tallies the exact confusion matrix of several classes. Ranges of each class's probability would cut across the predicted classes and
/// leave slivers, so this is the only exact table of their outcomes.
/// </summary>
internal sealed class ExactConfusion(int classes, int smallestCell)
{
    private const string PredictedName = "predicted-classes", MatrixName = "confusion";

    public IEnumerable<Tally> Declare()
    {
        yield return Tally.OfExactCounts(PredictedName, round: 1, classes, "1 at the predicted class", CountPredicted);
        yield return Tally.OfExactOutcomes(MatrixName, ExactTallies.PrimaryRound, classes * classes, ConfusionCounts.Words, CountMatrix);
    }

    /// <summary>Reads the patients, [true class, predicted class]; null in a column that was not counted.</summary>
    public IEnumerable<double?> Read(TallyTotals totals)
    {
        var hidden = ListHiddenColumns(totals);
        return totals[MatrixName].Select((count, cell) => hidden.Contains(cell % classes) ? null : (double?)count);
    }

    /// <summary>The uncounted columns together follow from the classes' totals, so together they must reach the smallest cell.</summary>
    private HashSet<int> ListHiddenColumns(TallyTotals totals)
    {
        var hidden = new HashSet<int>();
        var hiddenPatients = 0.0;
        foreach (var (column, patients) in totals[PredictedName].Index().Where(one => one.Item > 0).OrderBy(one => one.Item))
        {
            var needsMore = hiddenPatients > 0 && hiddenPatients < smallestCell;
            if (patients >= smallestCell && !needsMore)
                break;

            hidden.Add(column);
            hiddenPatients += patients;
        }

        return hidden;
    }

    private double[] CountPredicted(TalliedPatients patients, TallyTotals earlier)
    {
        var counts = new double[classes];
        foreach (var (cell, count) in ConfusionCounts.CountMatrix(patients.Scored, classes).Index())
            counts[cell % classes] += count;
        return counts;
    }

    private double[] CountMatrix(TalliedPatients patients, TallyTotals earlier)
    {
        var hidden = ListHiddenColumns(earlier);
        var counts = ConfusionCounts.CountMatrix(patients.Scored, classes);
        return [.. counts.Select((count, cell) => hidden.Contains(cell % classes) ? 0 : count)];
    }
}
