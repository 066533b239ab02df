namespace Lamella.Evidence;

/// <summary>
/// Tabulates patients at hand by their predictions. In a public record, patients with similar scores are joined to ranges of at least the
/// smallest cell, and all curves count whole ranges, so that no two of them set fewer patients apart.
/// </summary>
internal sealed class PatientCurves(GroupEstimates group, TalliedPatients patients, int smallestCell)
{
    private const int Groups = 5;

    /// <summary>A calibration has fewer groups where these would have fewer patients.</summary>
    private const int MinInGroup = 5;

    private readonly ScoredPatients scored = patients.Scored;
    private readonly ImmutableArray<double> thresholds = group.Model.Analyses!.Thresholds ?? [];

    public PredictionCurves Read()
    {
        var empty = new PredictionCurves(CountNoise: 0);
        if (group.Overall is null)
            return empty with { Absence = CurveDrawing.TooFew };

        return group.Model.Task switch
        {
            BinaryTask => new RateTables(group, noise: 0).AddThresholds(ReadClasses(empty), thresholds.Select(CountCalls)),
            MulticlassTask => new RateTables(group, noise: 0).AddClasses(ReadClasses(empty), CountConfusion()),
            RegressionTask => ReadNumber(empty),
            SurvivalTask => empty,
        };
    }

    private static int CountBelow(float[] scores, double threshold) => scores.Count(score => score < threshold);

    private PredictionCurves ReadClasses(PredictionCurves empty)
    {
        var outputs = Enumerable.Range(0, scored.Outputs).ToList();
        var slope = group.WithInterval(CurveDrawing.AverageSlopes(outputs.Select(FitSlope)));
        return new CurveDrawing(group, outputs.ConvertAll(Tabulate)).DrawClasses(empty with { CalibrationSlope = slope });
    }

    private PredictionCurves ReadNumber(PredictionCurves empty)
    {
        var single = scored.Scores.Zip(scored.Outcome, (predicted, measured) => new MeanGroup(predicted, measured, Patients: 1)).ToList();
        if (smallestCell == 1)
        {
            var points = single.Select(patient => new PlotPoint(patient.Predicted, patient.Measured));
            empty = empty with { Patients = [.. points.OrderBy(point => point.X)] };
        }

        var squaredError = single.Average(patient => Math.Pow(patient.Measured - patient.Predicted, 2));
        var table = new OutcomeTable(Ranges: [], smallestCell == 1 || scored.Count >= Groups * smallestCell ? [.. GroupNumbers()] : []);
        return new CurveDrawing(group, [table]).DrawNumber(empty, _ => new NumberCalibration(single, squaredError));
    }

    private IEnumerable<OutcomeRange> GroupNumbers()
    {
        var ranked = Enumerable.Range(0, scored.Count).OrderBy(row => scored.Scores[row]).Index();
        foreach (var rows in ranked.GroupBy(row => row.Index * Groups / scored.Count, row => row.Item))
        {
            var members = scored.Take([.. rows]);
            double Sum(float[] values) => members.Count * group.Plan.Bins.Scale(values.Average());
            yield return new OutcomeRange(members.Count, Sum(members.Outcome), Sum(members.Scores));
        }
    }

    private OutcomeTable Tabulate(int output)
    {
        var scores = scored.GetScores(output);
        var sorted = Enumerable.Range(0, scored.Count).OrderBy(row => scores[row]).ToArray();
        OutcomeRange Count(int from, int to)
        {
            var rows = sorted[from..to];
            var predictions = rows.Sum(row => (double)scores[row]);
            var range = new OutcomeRange(rows.Length, rows.Count(row => patients.HasEvent(row, output)), predictions);

            // All patients of a range are treated together.
            return range with { Start = range.MeanPrediction, End = range.MeanPrediction };
        }

        var parts = ChooseBorders(scores).ListParts().ToList();
        var groups = Math.Clamp(scored.Count / MinInGroup, 1, Groups);
        var wide = smallestCell == 1
            ? Enumerable.Range(0, groups).Select(place => (From: place * scored.Count / groups, To: (place + 1) * scored.Count / groups))
            : parts.GroupBy(part => part.From * Groups / scored.Count).Select(same => (same.First().From, same.Last().To));
        return new OutcomeTable(parts.ConvertAll(part => Count(part.From, part.To)), [.. wide.Select(part => Count(part.From, part.To))]);
    }

    /// <summary>Chooses how many patients lie below each border. Equal scores stay together.</summary>
    private PatientCuts ChooseBorders(float[] scores)
    {
        var borders = new PatientCuts(scored.Count, smallestCell);
        foreach (var threshold in thresholds)
            borders.TryAdd(CountBelow(scores, threshold));
        foreach (var first in scores.Order().Index().DistinctBy(score => score.Item))
            borders.TryAdd(first.Index);
        return borders;
    }

    /// <summary>Fits the calibration slope of an output's class against the others; null if the patients do not determine it.</summary>
    private Estimate? FitSlope(int output)
    {
        float[] events = [.. Enumerable.Range(0, scored.Count).Select(row => patients.HasEvent(row, output) ? 1 : 0)];
        if (Calibration.Line(scored.GetScores(output), events) is not { } line)
            return null;
        return new Estimate(line.Slope, line.SlopeError * line.SlopeError, NoiseVariance: 0);
    }

    /// <summary>Counts the calls at a threshold; null unless it lies between two ranges, or outside all.</summary>
    private Calls? CountCalls(double threshold)
    {
        if (smallestCell > 1 && !ChooseBorders(scored.Scores).Contains(CountBelow(scored.Scores, threshold)))
            return null;

        var cells = ConfusionCounts.CountAt(scored, threshold);
        return new Calls(cells[0], cells[1], cells[2], cells[3]);
    }

    /// <summary>A class that few patients were given would tell their outcomes.</summary>
    private IEnumerable<double?> CountConfusion()
    {
        var cells = ConfusionCounts.CountMatrix(scored, scored.Outputs);
        var sizes = Enumerable.Range(0, scored.Outputs).Select(given => (int)cells.Chunk(scored.Outputs).Sum(row => row[given]));
        var shown = ShownCount.Hide([.. sizes], smallestCell);
        return cells.Select((count, cell) => shown[cell % scored.Outputs].Value is null ? null : (double?)count);
    }
}
