namespace Lamella.Federation;

/// <summary>
/// Tallies the AUC or Harrell's C-index over all patients, as a one-step estimator. With several classes it is the mean over the classes.
/// <para>The group's <see cref="SmoothTable"/> has the concordance c, which errs by about 0.015. Each hospital compares its patients with
/// that table (<see cref="ReferenceTable"/>), from their exact scores. The sum of their residuals, over the number of pairs, corrects c.
/// The table's errors then matter only in the second order.</para>
/// </summary>
internal sealed class OverallConcordance(ExactBins bins)
{
    public const string ResidualsName = "surplus", SquaresName = "surplus-squares";

    /// <inheritdoc cref="TallyTotals.MaxFigureNoise"/>
    public const double MaxNoise = 0.04;

    private readonly int classes = bins.Scores.Tables;

    public IEnumerable<Tally> Declare()
    {
        const int Round = ExactBins.TableRound + 1;
        foreach (var tally in bins.Ties?.Declare() ?? [])
            yield return tally;
        yield return new Tally(ResidualsName, Round, classes, Tally.FineNoise,
            "the share of pairs with all patients that the score orders rightly, less their mean", SumResiduals);
        yield return new Tally(SquaresName, Round, Cells: 1, Tally.SlightNoise, "the square of that share", SumSquaredResiduals);
    }

    /// <summary>Reads the figure; null if too few patients of an outcome stand behind it.</summary>
    public Estimate? Read(TallyTotals totals, int minimumCell)
    {
        var references = ReadReferences(totals);
        if (references.Exists(reference => reference.Table.HasSmallClass(minimumCell)))
            return null;

        // Hospitals have divided their residuals by MaxResidual.
        var weights = references.ConvertAll(reference => reference.MaxInfluence / classes);
        var step = weights.Zip(totals[ResidualsName], (weight, residuals) => weight * residuals).Sum();
        var value = references.Average(reference => reference.Concordance) + step;
        var noise = totals.GetNoise(ResidualsName, Tally.FineNoise) * Vectors.GetLength([.. weights]);
        if (noise > totals.MaxFigureNoise)
            return null;

        // DeLong et al. (1988): the variance is the sum of the patients' squared influences.
        var unit = Math.Pow(weights.Sum(), 2);
        return new Estimate(Math.Clamp(value, 0, 1), unit * Math.Max(0, totals[SquaresName][0]), noise * noise)
        {
            ClassSizes = [.. references.Select(reference => reference.Table.GetClassSizes())],
            VarianceNoise = unit * totals.GetNoise(SquaresName, Tally.SlightNoise),
        };
    }

    /// <summary>Reads the AUC of one class against the others.</summary>
    public double ReadOutput(TallyTotals totals, int output)
    {
        var reference = new ReferenceTable(bins.ReadTable(totals, output));
        return Math.Clamp(reference.Concordance + (reference.MaxInfluence * totals[ResidualsName][output]), 0, 1);
    }

    private List<ReferenceTable> ReadReferences(TallyTotals totals) =>
        [.. Enumerable.Range(0, classes).Select(output => new ReferenceTable(ReadTable(totals, output)))];

    private PairTable ReadTable(TallyTotals totals, int output)
    {
        var table = bins.ReadTable(totals, output);
        return bins.Ties is null ? table : table.WithTies(TiedTimes.Read(totals).Values);
    }

    private IEnumerable<PairPoint> Place(ScoredPatients patients, TallyTotals totals, int output)
    {
        var points = bins.Place(patients, totals, output);
        return bins.Ties?.Mark(points, patients.Time, totals) ?? points;
    }

    private double[] SumResiduals(TalliedPatients patients, TallyTotals earlier)
    {
        var sums = new double[classes];
        foreach (var (output, reference) in ReadReferences(earlier).Index())
            sums[output] = Place(patients.Scored, earlier, output).Sum(reference.GetScaledResidual);
        return sums;
    }

    /// <summary>A patient's residuals for several classes are correlated, so their weighted mean is squared.</summary>
    private double[] SumSquaredResiduals(TalliedPatients patients, TallyTotals earlier)
    {
        var references = ReadReferences(earlier);
        var summedWeights = references.Sum(reference => reference.MaxInfluence);
        var meanResiduals = new double[patients.Scored.Count];
        foreach (var (output, reference) in references.Index())
        {
            foreach (var (row, patient) in Place(patients.Scored, earlier, output).Index())
                meanResiduals[row] += reference.GetScaledResidual(patient) * reference.MaxInfluence / summedWeights;
        }

        return [meanResiduals.Sum(residual => residual * residual)];
    }
}
