using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;

namespace Lamella.Evidence;

/// <summary>Compares a model's predictions with a <see cref="RivalColumn"/>, in pairs.</summary>
internal sealed class RivalComparer
{
    /// <summary>A column with no more values is taken as a grading, and gets a term for each further value.</summary>
    private const int MaxLevels = 5;

    private readonly StudyProtocol protocol;
    private readonly RivalColumn column;
    private readonly List<PredictionRow> rows;
    private readonly ScoredPatients patients;
    private readonly double[] values;
    private readonly PatientGroup group;

    /// <param name="tested">The model's predictions for one group, each with the patient's value in the column or null.</param>
    public RivalComparer(StudyProtocol protocol, RivalColumn column, PatientGroup group, List<(PredictionRow Row, double? Value)> tested)
    {
        this.protocol = protocol;
        this.column = column;
        this.group = group;
        rows = [.. tested.Where(patient => patient.Value is not null).Select(patient => patient.Row)];
        patients = PredictionTable.Score(rows);
        values = [.. tested.Select(patient => patient.Value).OfType<double>()];
    }

    private double VarianceFactor => Estimate.GetVarianceFactor(protocol, group);

    /// <summary>Compares on the training patients.</summary>
    /// <param name="predictions">Those of the study's model.</param>
    public static RivalFindings Compare(StudyProtocol protocol, PredictionTable predictions, RivalColumn column)
    {
        var tested = RunScorer.Rows(protocol, predictions, ScopeNames.Pooled, counted: []);
        var valued = tested.Select(row => (row, column.Find(row.Site, row.Id)));
        return new RivalComparer(protocol, column, PatientGroup.Development, [.. valued]).Compare();
    }

    public RivalFindings Compare()
    {
        var isExternal = group == PatientGroup.External;
        var findings = new RivalFindings(column.Name, column.IsLater) { Patients = rows.Count, IsExternal = isExternal };
        var smallest = Math.Max(2, protocol.Reporting.MinimumCell);
        if (rows.Count == 0 || MinimumCell.GetSuppressionReason(protocol.Task, patients, smallest) is not null)
            return findings;

        var (scores, isReversed) = ToScores();
        if (PatientMetric.Compare(protocol.Task, patients, scores) is not { } difference)
            return findings;

        return findings with
        {
            IsReversed = isReversed,
            OfModel = Math.Round(PatientMetric.Measure(protocol.Task, patients)!.Value, 3),
            Difference = ToInterval(difference),
            SlideCoefficient = FitSlides() is { } coefficient ? ToInterval(coefficient) : null,
        };
    }

    private static double[] Standardise(IEnumerable<double> numbers)
    {
        double[] all = [.. numbers];
        var (mean, deviation) = all.MeanStandardDeviation();
        return Array.ConvertAll(all, number => deviation > 0 ? (number - mean) / deviation : 0);
    }

    private MeanInterval ToInterval(Estimate estimate)
    {
        var interval = (estimate with { VarianceFactor = VarianceFactor }).WidenForFewPatients().GetInterval();
        return new MeanInterval(estimate.Value, interval.Low, interval.High);
    }

    /// <summary>The column's direction, and for a numeric outcome its scale, follow from these patients, which favours it.</summary>
    private (float[] Scores, bool IsReversed) ToScores()
    {
        if (protocol.Task is MulticlassTask)
            return ([.. values.SelectMany(value => Vectors.Indicate(protocol.Task.Outputs, value)).Select(score => (float)score)], false);

        if (protocol.Task is RegressionTask)
        {
            // The line of least squares.
            var mean = patients.Outcome.Average();
            var standard = Standardise(values);
            var slope = standard.Zip(patients.Outcome, (value, outcome) => value * (outcome - mean)).Sum() / (rows.Count - 1);
            return (Array.ConvertAll(standard, value => (float)(mean + (slope * value))), slope < 0);
        }

        // Ranks keep apart what a float would round together.
        var ranks = Array.ConvertAll(values.Ranks(), rank => (float)rank);
        var figure = PatientMetric.Measure(protocol.Task, new ScoredPatients(patients.Outcome, ranks, outputs: 1, patients.Time));
        return figure?.Value < 0.5 ? (Array.ConvertAll(ranks, rank => -rank), true) : (ranks, false);
    }

    /// <summary>Regresses the outcome on the slide score and the column, within hospitals.</summary>
    private Estimate? FitSlides()
    {
        if (ReadSlideScores() is not { } slides)
            return null;

        List<double[]> terms = [Standardise(slides), .. ListColumnTerms()];
        var hospitals = Enumerable.Range(0, rows.Count).GroupBy(row => rows[row].Site).ToList();
        FitRow Describe(int row) => new([.. terms.Select(term => term[row])], rows[row].Outcome == 1, rows[row].Time ?? 0);

        var strata = hospitals.ConvertAll(own => own.Select(Describe).ToList());
        if (protocol.Task is RegressionTask)
            return FitLinear(strata, hospitals.ConvertAll(own => own.Select(row => (double)rows[row].Outcome).ToArray()));

        double[] Derive(Stratum stratum) => protocol.Task is SurvivalTask ? stratum.DeriveCox() : stratum.DeriveLogistic();

        return LocalFit.Run(terms.Count, at => strata.Select(own => Derive(new Stratum(own, at))).Aggregate(Vectors.Add))[0];
    }

    /// <summary>Fits a linear regression on values that are centred at each hospital.</summary>
    private Estimate? FitLinear(List<List<FitRow>> strata, List<double[]> outcomes)
    {
        var width = strata[0][0].Terms.Length;
        var cells = new double[NewtonStep.CountCells(width)];
        var squares = 0.0;
        foreach (var (own, measured) in strata.Zip(outcomes))
        {
            var opposite = Vectors.Multiply(own.Select(row => row.Terms).Aggregate(Vectors.Add), -1.0 / own.Count);
            var mean = measured.Average();
            squares += measured.Sum(outcome => Math.Pow(outcome - mean, 2));
            foreach (var (row, outcome) in own.Zip(measured))
                NewtonStep.AddPatient(cells, Vectors.Add(row.Terms, opposite), outcome - mean, weight: 1);
        }

        var step = new NewtonStep([.. cells], width);
        var freedom = rows.Count - strata.Count - width;
        if (freedom < 1 || step.Invert() is not { } inverse)
            return null;

        var coefficients = step.Solve(inverse);
        var residualVariance = (squares - Vectors.Dot(coefficients, step.Gradient)) / freedom;
        return new Estimate(coefficients[0], residualVariance * inverse[0][0], NoiseVariance: 0);
    }

    /// <returns>Null unless the model has one score from the slides.</returns>
    private IEnumerable<double>? ReadSlideScores()
    {
        var hasOwnScores = rows.TrueForAll(row => row.SlideScores is { IsDefaultOrEmpty: false });
        if (protocol.Inputs.Bags is null || protocol.Task is MulticlassTask || (protocol.Inputs.HasSlidesAndClinical && !hasOwnScores))
            return null;

        var scores = rows.Select(row => hasOwnScores ? row.SlideScores[0] : row.Scores[0]);
        return scores.Select(score => (double)(protocol.Task is BinaryTask ? ScoreBins.ToLogit(score) : score));
    }

    /// <summary>With a single straight line, slides that only mirror the column would seem to add what the line has missed.</summary>
    private IEnumerable<double[]> ListColumnTerms()
    {
        var levels = values.Distinct().Order().ToList();
        if (levels.Count <= MaxLevels)
            return levels.Skip(1).Select(level => Array.ConvertAll(values, value => value == level ? 1.0 : 0));

        var normal = Array.ConvertAll(values.Ranks(), rank => Normal.InvCDF(0, 1, rank / (rows.Count + 1)));
        return [normal, Standardise(normal.Select(score => score * score))];
    }
}
