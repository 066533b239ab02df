namespace Lamella.Federation;

/// <summary>
/// Counts outcomes in five ranges of the prediction, for the ROC curve and the calibration. The ranges follow from published totals, so
/// the prediction that each stands for needs no sum of its own.
/// </summary>
internal sealed class PrivateRanges
{
    public const string TableName = "ranges";

    private const int Count = 5;
    private const double ScalePart = 0.075;
    private const string CentreName = "ranges-centre", Words = "the curves and the calibration";

    /// <summary>The points at which a range's mean prediction is integrated.</summary>
    private const int Points = 20;

    private readonly int outputs;

    /// <summary>Null for classes.</summary>
    private readonly Variable? number;

    private readonly TypicalSize size;

    public PrivateRanges(StudyProtocol model)
    {
        outputs = model.Task.Outputs;
        number = model.Task is RegressionTask ? TallyPlan.ScaleOf(model) : null;
        size = new TypicalSize("ranges-size", Words, (patient, totals) =>
        {
            var distances = patient.Predicted.Select((own, output) => Math.Abs(own - ReadCentre(totals, output)));
            return BlockFit.DeviationPerGeometricMean * Math.Exp(distances.Average(Math.Log)) / UsualDeviation;
        });
    }

    /// <summary>Gets the usual standard deviation of log odds, or of predicted numbers in spreads.</summary>
    private double UsualDeviation => number is null ? 1.2 : 0.5;

    /// <summary>Gets the distance from the guess up to which predictions count for their centre.</summary>
    private double MaxDistance => 2.5 * UsualDeviation;

    public IEnumerable<ReportSum> Declare(double share)
    {
        yield return new ReportSum(CentreName, Round: 1, outputs, ScalePart * share, Words)
        {
            Open = totals => patient => [.. patient.Predicted.Select((own, output) => (own - GuessCentre(totals, output)) / MaxDistance)],
        };
        yield return size.Declare(round: 2, ScalePart * share);

        // A patient has 1 in the table of each output, so her vector is shortened by √outputs.
        yield return new ReportSum(TableName, Round: 3, outputs * Count * 2, (1 - (2 * ScalePart)) * share, Words)
        {
            Open = totals => patient => Place(patient, totals),
        };
    }

    /// <summary>Reads an output's ranges, from the lowest prediction. Noise can make their counts negative.</summary>
    public List<NoisyRange> Read(TallyTotals totals, int output)
    {
        var scale = GetScale(totals, output);
        var cells = Vectors.Multiply(totals[TableName].AsSpan(output * Count * 2, Count * 2), Math.Sqrt(outputs));
        return [.. cells.Chunk(2).Select((pair, range) => new NoisyRange(GetMeanPrediction(scale, range), pair[0], pair[1]))];
    }

    /// <summary>A number divides its patient between two cells. Their sum counts her, and their difference is her error.</summary>
    private double[] Place(ReportPatient patient, TallyTotals totals)
    {
        var cells = new double[outputs * Count * 2];
        foreach (var (output, prediction) in patient.Predicted.Index())
        {
            if (!double.IsFinite(prediction))
                continue;

            var hasClass = HeldOutDetails.HasClass(patient, output) ? 1.0 : 0;
            var upper = number is null ? hasClass : (1 + HeldOutDetails.GetError(patient, number)) / 2;
            var range = (output * Count) + (int)GetScale(totals, output).PlaceOf(prediction);
            cells[2 * range] = (1 - upper) / Math.Sqrt(outputs);
            cells[(2 * range) + 1] = upper / Math.Sqrt(outputs);
        }

        return cells;
    }

    private double GetMeanPrediction(BinScale scale, int range)
    {
        var values = Enumerable.Range(0, Points).Select(point => scale.ValueAt(range + ((point + 0.5) / Points)));
        return number is null ? values.Average(ScoreBins.ToProbability) : values.Average();
    }

    private BinScale GetScale(TallyTotals totals, int output) => new(ReadCentre(totals, output), UsualDeviation * size.Read(totals), Count);

    private double ReadCentre(TallyTotals totals, int output)
    {
        var distance = totals[CentreName][output] / PrivateTally.ReadOutcomes(totals).Sum();
        return GuessCentre(totals, output) + (MaxDistance * Math.Clamp(distance, -1, 1));
    }

    /// <summary>Gets the log odds of the output's class among these patients, or the typical number.</summary>
    private double GuessCentre(TallyTotals totals, int output)
    {
        if (number is not null)
            return 0;

        var outcomes = PrivateTally.ReadOutcomes(totals);
        var withClass = outcomes[outputs == 1 ? 1 : output];
        return Math.Log(withClass / (outcomes.Sum() - withClass));
    }
}

/// <summary>The patients in one range of the prediction.</summary>
/// <param name="Predicted">Their mean probability, or their mean number in spreads from the typical value.</param>
/// <param name="With">Those with the class. For a number, it exceeds the other count by the summed errors.</param>
internal readonly record struct NoisyRange(double Predicted, double Without, double With)
{
    public double Patients => Without + With;
}
