namespace Lamella.Federation;

/// <summary>
/// Calculates the gradient U and the information I of one hospital's log-likelihood, as the cells of a <see cref="NewtonStep"/>. A patient
/// with the terms x has the relative risk <c>exp(x' coefficients)</c>, with the exponent clipped. Only the hospital's own patients are
/// compared with each other, so its baseline risk neither matters nor leaves.
/// </summary>
internal sealed class Stratum(IReadOnlyList<FitRow> rows, double[] coefficients)
{
    /// <summary>An intercept that is fitted on fewer patients inflates the coefficients, so they get the conditional likelihood.</summary>
    public const int MinForIntercept = 50;

    /// <summary>Keeps a product of the risks of all patients of a small hospital finite.</summary>
    private const double MaxLogRisk = 12;

    private const int BisectionSteps = 50;

    private readonly int width = coefficients.Length;
    private readonly int events = rows.Count(row => row.IsEvent);
    private readonly double[] risks = [.. rows.Select(row => GetRelativeRisk(row, coefficients))];

    /// <summary>
    /// Derives Cox's partial likelihood, with Breslow's rule for ties. Over the events, <c>U = sum(x - mean)</c> and
    /// <c>I = sum(covariance)</c>. Mean and covariance are those of x among the patients at risk at that time, weighted by their risks.
    /// </summary>
    public double[] DeriveCox()
    {
        var cells = SumTermsOfEvents();
        var riskSet = new WeightedMoments(width);
        var rowsByTime = Enumerable.Range(0, rows.Count).GroupBy(i => rows[i].Time);
        foreach (var tied in rowsByTime.OrderByDescending(group => group.Key))
        {
            foreach (var i in tied)
                riskSet.AddPatient(rows[i].Terms, risks[i]);

            var tiedEvents = tied.Count(i => rows[i].IsEvent);
            riskSet.SubtractMeanFromGradient(cells, tiedEvents);
            riskSet.AddCovarianceToInformation(cells, tiedEvents);
        }

        return cells;
    }

    public double[] DeriveLogistic()
    {
        // A hospital with one outcome says nothing about the coefficients.
        if (events == 0 || events == rows.Count)
            return new double[NewtonStep.CountCells(width)];
        return rows.Count < MinForIntercept ? DeriveConditionalLikelihood() : DeriveProfileLikelihood();
    }

    private static double GetRelativeRisk(FitRow row, double[] coefficients)
    {
        var logRisk = NewtonStep.Dot(row.Terms, coefficients);
        return Math.Exp(Math.Clamp(logRisk, -MaxLogRisk, MaxLogRisk));
    }

    /// <summary>
    /// Derives the conditional logistic likelihood. Each set of as many patients as have the outcome has the sum t of their terms, and
    /// the product of their risks as its weight. <c>U = observed t - mean(t)</c>, and <c>I = covariance(t)</c>.
    /// </summary>
    private double[] DeriveConditionalLikelihood()
    {
        var setsOfSize = new WeightedMoments[events + 1];
        setsOfSize[0] = WeightedMoments.OfEmptySet(width);
        for (var size = 1; size <= events; size++)
            setsOfSize[size] = new WeightedMoments(width);

        // The recursion of Gail et al. (1981): a set either lacks patient i, or is a smaller set with her added. Sizes count
        // down, so that the smaller sets do not have her yet.
        for (var i = 0; i < rows.Count; i++)
        {
            for (var size = Math.Min(i + 1, events); size > 0; size--)
                setsOfSize[size].AddSetsWithPatient(setsOfSize[size - 1], rows[i].Terms, risks[i]);
        }

        var cells = SumTermsOfEvents();
        setsOfSize[events].SubtractMeanFromGradient(cells, times: 1);
        setsOfSize[events].AddCovarianceToInformation(cells, times: 1);
        return cells;
    }

    /// <summary>
    /// Derives the logistic likelihood at the hospital's best intercept. With the probabilities p and the weights <c>w = p (1 - p)</c>,
    /// <c>U = sum((y - p) x)</c> and <c>I = sum(w) * weighted covariance(x)</c>.
    /// </summary>
    private double[] DeriveProfileLikelihood()
    {
        var cells = new double[NewtonStep.CountCells(width)];
        var moments = new WeightedMoments(width);
        foreach (var (row, p) in rows.Zip(GetProbabilities(FitIntercept())))
        {
            var y = row.IsEvent ? 1 : 0;
            for (var j = 0; j < width; j++)
                cells[j] += (y - p) * row.Terms[j];
            moments.AddPatient(row.Terms, p * (1 - p));
        }

        moments.AddCovarianceToInformation(cells, times: moments.S0);
        return cells;
    }

    /// <summary>Finds by bisection the intercept at which as many events are expected as were observed.</summary>
    private double FitIntercept()
    {
        var low = -3 * MaxLogRisk;
        var high = 3 * MaxLogRisk;
        for (var step = 0; step < BisectionSteps; step++)
        {
            var middle = (low + high) / 2;
            if (GetProbabilities(middle).Sum() < events)
                low = middle;
            else
                high = middle;
        }

        return low;
    }

    private double[] GetProbabilities(double intercept) => Array.ConvertAll(risks, risk => risk / (risk + Math.Exp(-intercept)));

    /// <summary>Gets cells whose gradient is the sum of x over the events, and whose information is 0.</summary>
    private double[] SumTermsOfEvents()
    {
        var cells = new double[NewtonStep.CountCells(width)];
        for (var j = 0; j < width; j++)
            cells[j] = rows.Where(row => row.IsEvent).Sum(row => row.Terms[j]);
        return cells;
    }
}
