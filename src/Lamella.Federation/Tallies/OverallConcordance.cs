namespace Lamella.Federation;

/// <summary>
/// Tallies the AUC or Harrell's C-index over all patients, as a one-step estimator. With several classes it is the mean over the classes.
/// <para>The noisy table R of the training hospitals has the concordance c, which errs by about 0.015. Write Q(P) for
/// <c>concordant - c * comparable</c> pairs among some patients P. Their concordance is <c>c + Q(P) / pairs(P)</c>.</para>
/// <para>Q is a quadratic form, and Q(R) = 0. For any factor k, therefore, <c>Q(P) = k * sum(residuals) + Q(P - k R)</c>, with each
/// patient's residual against R (<see cref="ReferenceTable"/>). Hospitals sum the residuals from exact scores, so bins and their noise
/// enter only the small second term. We take k = patients of P / patients of R. For the training hospitals that term is then 0.</para>
/// </summary>
internal sealed class OverallConcordance(ScoreBins bins) : IOverallFigure
{
    private const string ResidualsName = "surplus";
    private const string SquaresName = "surplus-squares";

    /// <summary>The figure is withheld if its noise has a larger standard deviation: one in a hundred would be wrong by 0.1.</summary>
    public const double MaxNoise = 0.04;

    /// <summary>Held-out patients have no totals with less noise, so their figure is shown with a wide interval up to this limit.</summary>
    private const double MaxHeldOutNoise = 0.1;

    public static bool IsTooNoisy(double noiseVariance, TallyTotals totals) =>
        Math.Sqrt(noiseVariance) > (totals.Hidden is null ? MaxNoise : MaxHeldOutNoise);

    public IEnumerable<Tally> Declare()
    {
        foreach (var tally in bins.Ties?.Declare() ?? [])
            yield return tally;

        var round = bins.TableRound + 1;
        yield return Tally.OfSums(ResidualsName, round, cells: bins.Tables,
            "the share of pairs with all patients that the score orders rightly, less their mean", SumResiduals)
            .WithExactNoise(Tally.FineNoise).Serving(OutcomeSum.Figure);
        yield return Tally.OfSums(SquaresName, round, cells: 1, "the square of that share", SumSquaredResiduals)
            .WithExactNoise(Tally.SlightNoise).Serving(OutcomeSum.Curve);
    }

    public Estimate? Read(TallyTotals totals, TallyTotals reference, int minimumCell) =>
        Read(totals, reference, minimumCell, patientsByClass: null);

    /// <param name="patientsByClass">Counts with less noise than the sums over the bins; null if the totals have no such counts.</param>
    public Estimate? Read(TallyTotals totals, TallyTotals reference, int minimumCell, int[]? patientsByClass)
    {
        var k = ScoreBins.CountPatients(totals) / ScoreBins.CountPatients(reference);
        var countNoise = totals.IsExact ? 0 : totals.GetNoise(OutcomeSum.Curve, totals.CountNoise);
        var classes = bins.Tables;
        var classSizes = new List<(double With, double Without)>();
        var value = 0.0;
        var noiseVariance = 0.0;
        var summedWeights = 0.0;
        foreach (var (output, training) in ReadReferences(reference).Index())
        {
            var counted = ReadTable(totals, reference, output);
            if (counted.HasSmallClass(minimumCell, countNoise))
                return null;
            var isShifted = counted.IsSurvival && patientsByClass is not null;
            var table = isShifted ? counted.ShiftTo(events: patientsByClass![1], others: patientsByClass[0]) : counted;
            if (isShifted && table.HasSmallClass(minimumCell, countNoise: 0))
                return null;
            classSizes.Add(table.GetClassSizes());

            var byOutcome = patientsByClass is null || isShifted ? table : CreateOutcomeTable(patientsByClass, output);
            var pairs = byOutcome.CountPairs().Comparable;
            var difference = table.Subtract(training.Table, k);
            var secondTerm = training.GetResidual(difference.CountPairs()) / pairs;

            // Hospitals have divided their residuals by MaxResidual.
            var weight = k * training.MaxResidual / pairs / classes;
            value += ((training.Concordance + secondTerm) / classes) + (weight * totals[ResidualsName][output]);
            // The residuals grow with the noisy counts of the bins, so their spread is measured against the pairs of these.
            summedWeights += k * training.MaxResidual / counted.CountPairs().Comparable / classes;

            // Delta method: the sum of the residuals has noise, and so has each count in the second term.
            var fromCounts = 0.0;
            foreach (var cell in difference.Cells)
            {
                var derivative = training.GetResidual(difference.CountPairsWith(cell.Middle));
                fromCounts += Math.Pow(derivative * countNoise / pairs / classes, 2);
            }

            // The step from c is divided by a noisy number of pairs. That matters where events are few, so that c is far off.
            var step = (secondTerm / classes) + (weight * totals[ResidualsName][output]);
            var ofPairs = isShifted ? table.GetNoiseOfShiftedPairs(countNoise, totals.CountNoise) : byOutcome.GetNoiseOfPairs(countNoise);
            var fromPairs = Math.Pow(step * ofPairs / pairs, 2);
            noiseVariance += Math.Pow(weight * totals.GetNoise(OutcomeSum.Figure, totals.FineNoise), 2) + fromCounts + fromPairs;

            // The true second term is Q of the noise. It grows with the noise's square, and so matters where outcomes are hidden.
            if (isShifted)
                noiseVariance += Math.Pow(training.GetResidualOfNoise(countNoise) / pairs, 2);
        }

        if (IsTooNoisy(noiseVariance, totals))
            return null;

        // DeLong et al. (1988): the variance is the sum of the patients' squared influences.
        var samplingVariance = summedWeights * summedWeights * Math.Max(0, totals[SquaresName][0]);
        return new Estimate(Math.Clamp(value, 0, 1), samplingVariance, noiseVariance)
        {
            ClassSizes = [.. classSizes],
            VarianceNoise = summedWeights * summedWeights * totals.GetNoise(OutcomeSum.Curve, totals.SlightNoise),
        };
    }

    /// <summary>Reads the AUC of one class against the others, in a group that was compared with its own table.</summary>
    public double ReadOutput(TallyTotals totals, int output)
    {
        var reference = new ReferenceTable(bins.ReadTable(totals, totals, output));
        return Math.Clamp(reference.Concordance + (reference.MaxInfluence * totals[ResidualsName][output]), 0, 1);
    }

    /// <summary>Creates a table of one bin, with the patients without and with an output's class.</summary>
    private PairTable CreateOutcomeTable(int[] patientsByClass, int output)
    {
        var withClass = patientsByClass[bins.Tables == 1 ? 1 : output];
        var others = patientsByClass.Sum() - withClass;
        return new PairTable([Math.Max(1, others), Math.Max(1, withClass)], times: 1, bins: 1);
    }

    private List<ReferenceTable> ReadReferences(TallyTotals totals) =>
        [.. Enumerable.Range(0, bins.Tables).Select(output => new ReferenceTable(ReadTable(totals, totals, output)))];

    private PairTable ReadTable(TallyTotals totals, TallyTotals scales, int output)
    {
        var table = bins.ReadTable(totals, scales, output);
        return bins.Ties is null ? table : table.WithTies(TiedTimes.Read(totals).Values);
    }

    private IEnumerable<PairPoint> Place(ScoredPatients patients, TallyTotals totals, int output)
    {
        var points = bins.Place(patients, totals, output);
        return bins.Ties?.Mark(points, patients.Time, totals) ?? points;
    }

    private double[] SumResiduals(TalliedPatients patients, TallyTotals earlier)
    {
        var sums = new double[bins.Tables];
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
