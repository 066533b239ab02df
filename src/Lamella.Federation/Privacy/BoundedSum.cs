namespace Lamella.Federation;

/// <summary>
/// The one way in which patients enter what a <see cref="PrivateTraining"/> releases. Whatever a record or a published value is, adding
/// or removing a patient moves the sum by a vector of length 1 at most.
/// </summary>
internal static class BoundedSum
{
    /// <summary>Adds one vector for each patient. A longer one is shortened to 1, and one that is not finite counts as zero.</summary>
    public static double[] Add(int cells, IEnumerable<double[]> patients)
    {
        var sum = new double[cells];
        foreach (var vector in patients)
        {
            var length = Vectors.GetLength(vector);
            if (double.IsFinite(length))
                Vectors.AddMultiple(1 / Math.Max(1, length), vector, sum);
        }

        return sum;
    }

    /// <summary>Gets the standard deviation of the Gaussian noise with which such a sum costs a share of a study's guarantee.</summary>
    public static double GetNoise(double share, double studyCost) => 1 / Math.Sqrt(share * studyCost);
}
