namespace Lamella.Federation;

/// <summary>
/// The weighted sums <c>S0 = sum(w)</c>, <c>S1 = sum(w x)</c> and <c>S2 = sum(w x x')</c> of vectors x. Their weighted mean is
/// <c>S1 / S0</c>, and their covariance is <c>S2 / S0 - mean mean'</c>. A vector is the terms of a patient, or their sum over a set.
/// </summary>
internal sealed class WeightedMoments(int width)
{
    private readonly double[] s1 = new double[width];

    /// <summary>Only the lower triangle is filled.</summary>
    private readonly double[,] s2 = new double[width, width];

    public double S0 { get; private set; }

    /// <summary>Gets the moments of the empty set of patients, which has x = 0 and the weight 1.</summary>
    public static WeightedMoments OfEmptySet(int width) => new(width) { S0 = 1 };

    public void AddPatient(double[] x, double weight) => AddSetsWithPatient(OfEmptySet(width), x, weight);

    /// <summary>Adds each of some sets with one more patient in it. Her x is added to the set's, and the weights are multiplied.</summary>
    public void AddSetsWithPatient(WeightedMoments sets, double[] x, double weight)
    {
        for (var j = 0; j < width; j++)
        {
            var shiftedS1 = sets.s1[j] + (x[j] * sets.S0);
            s1[j] += weight * shiftedS1;

            // For a set with the sum t: (t_j + x_j) (t_k + x_k) = t_j t_k + x_j t_k + x_k (t_j + x_j).
            for (var k = 0; k <= j; k++)
                s2[j, k] += weight * (sets.s2[j, k] + (x[j] * sets.s1[k]) + (x[k] * shiftedS1));
        }

        S0 += weight * sets.S0;
    }

    /// <summary>Subtracts a multiple of the mean from the gradient in the cells of a <see cref="NewtonStep"/>.</summary>
    public void SubtractMeanFromGradient(double[] cells, double times)
    {
        for (var j = 0; j < width; j++)
            cells[j] -= times * s1[j] / S0;
    }

    /// <summary>Adds a multiple of the covariance to the information in those cells.</summary>
    public void AddCovarianceToInformation(double[] cells, double times)
    {
        var mean = Array.ConvertAll(s1, sum => sum / S0);
        for (var j = 0; j < width; j++)
        {
            for (var k = 0; k <= j; k++)
            {
                var covariance = (s2[j, k] / S0) - (mean[j] * mean[k]);
                cells[NewtonStep.CellOf(width, j, k)] += times * covariance;
            }
        }
    }
}
