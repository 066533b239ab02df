namespace Lamella.Evidence;

/// <summary>Reads the <see cref="OverallConcordance"/> of patients who were compared with a table of <see cref="NoisyBins"/>.</summary>
/// <param name="countNoise">The standard deviation of the noise on each count of that table.</param>
/// <param name="shiftsSurvival">Whether a table of survival is shifted to the group's events, because its noise miscounts them.</param>
internal sealed class NoisyConcordance(GroupEstimates group, double countNoise, bool shiftsSurvival)
{
    private readonly TallyTotals totals = group.Totals;
    private readonly NoisyBins bins = new(group);

    /// <summary>Reads the figure; null if too few patients of an outcome stand behind it.</summary>
    public Estimate? Read()
    {
        var classes = group.Model.Task.Outputs;
        var classSizes = new List<(double With, double Without)>();
        var value = 0.0;
        var noiseVariance = 0.0;
        var summedWeights = 0.0;
        for (var output = 0; output < classes; output++)
        {
            var counted = bins.Read(output).WithTies(group.Plan.Exact!.Bins.Ties is null ? [] : TiedTimes.Read(totals).Values);
            var isShifted = counted.IsSurvival && shiftsSurvival;
            var table = isShifted ? bins.ShiftToOutcomes(counted, output) : counted;
            if (counted.HasSmallClass(bins.GetSmallestClass(countNoise)) || table.HasSmallClass(bins.GetSmallestClass(countNoise: 0)))
                return null;

            // The step from the table's concordance has the residuals, and a second term for what the shift has changed.
            var reference = new ReferenceTable(counted);
            var byOutcome = counted.IsSurvival || group.Outcomes is null ? table : CreateOutcomeTable(output);
            var pairs = byOutcome.CountPairs().Comparable;
            var change = new PairTable([.. table.Cells.Zip(counted.Cells, (to, from) => to.Count - from.Count)], table.Times, table.Bins);
            var weight = reference.MaxResidual / pairs / classes;
            var residual = totals[OverallConcordance.ResidualsName][output];
            var step = (reference.GetResidual(change.CountPairs()) / pairs / classes) + (weight * residual);
            value += (reference.Concordance / classes) + step;
            summedWeights += reference.MaxResidual / counted.CountPairs().Comparable / classes;
            classSizes.Add(table.GetClassSizes());

            // Delta method: the residuals have noise, and so have the pairs and each count of the second term.
            var ofPairs = isShifted ? GetNoiseOfShiftedPairs(table) : countNoise * Vectors.GetLength([.. ListPairs(byOutcome)]);
            noiseVariance += Math.Pow(weight * totals.GetNoise(OverallConcordance.ResidualsName, 0), 2)
                + Math.Pow(step * ofPairs / pairs, 2);
            if (isShifted)
                noiseVariance += SumSquaresOfSecondTerm(reference, change) / (pairs * pairs);
        }

        if (Math.Sqrt(noiseVariance) > totals.MaxFigureNoise)
            return null;

        var unit = summedWeights * summedWeights;
        return new Estimate(Math.Clamp(value, 0, 1), unit * Math.Max(0, totals[OverallConcordance.SquaresName][0]), noiseVariance)
        {
            ClassSizes = [.. classSizes],
            VarianceNoise = unit * totals.GetNoise(OverallConcordance.SquaresName, 0),
        };
    }

    /// <summary>Lists the derivative of a table's comparable pairs by each count.</summary>
    private static IEnumerable<double> ListPairs(PairTable table) =>
        table.Cells.Select(cell => table.CountPairsWith(cell.Middle).Comparable);

    /// <summary>Creates a table of one bin, with the patients without and with an output's class.</summary>
    private PairTable CreateOutcomeTable(int output)
    {
        var withClass = group.Outcomes![group.Model.Task.Outputs == 1 ? 1 : output];
        return new PairTable([Math.Max(1, group.Patients - withClass), Math.Max(1, withClass)], times: 1, bins: 1);
    }

    /// <summary>The shift removes the mean noise of each outcome's cells. An event more is another patient fewer.</summary>
    private double GetNoiseOfShiftedPairs(PairTable table)
    {
        var derivatives = table.Cells.Zip(ListPairs(table)).ToLookup(cell => cell.First.Middle.IsEvent, cell => cell.Second);
        var spread = derivatives.Sum(own => own.Sum(derivative => Math.Pow(derivative - own.Average(), 2)));
        var perEvent = derivatives[true].Average() - derivatives[false].Average();
        return double.Hypot(countNoise * Math.Sqrt(spread), totals.CountNoise * perEvent);
    }

    /// <summary>
    /// For independent normal noise e of deviation s, the form <c>sum(q_ij e_i e_j) / 2</c> has the variance <c>s^4 sum(q_ij^2) / 2</c>.
    /// </summary>
    private double SumSquaresOfSecondTerm(ReferenceTable reference, PairTable change)
    {
        var middles = change.Cells.Select(cell => cell.Middle).ToList();
        var linear = middles.Sum(middle => Math.Pow(reference.GetResidual(change.CountPairsWith(middle)), 2));
        var quadratic = middles.Sum(first => middles.Sum(second => Math.Pow(reference.GetResidual(change.Compare(first, second)), 2)));
        return (Math.Pow(countNoise, 2) * linear) + (Math.Pow(countNoise, 4) * quadratic / 2);
    }
}
