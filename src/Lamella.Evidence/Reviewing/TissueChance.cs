using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>What chance alone does where the tissue of decisive tiles is compared with that of random ones.</summary>
internal static class TissueChance
{
    /// <summary>How often a single interval excludes 1 although the tissue does not matter.</summary>
    private const double ErrorRate = 0.03;

    /// <summary>Gets how often at least one interval excludes 1 although no tissue matters: two intervals for each tissue.</summary>
    public static double GetFindingRate(int tissues) => 1 - Math.Pow(1 - ErrorRate, 2 * tissues);

    /// <summary>Says how often chance alone shows a tissue.</summary>
    public static string Describe(int tissues) =>
        $"If no tissue mattered, about {100 * GetFindingRate(tissues):0} of 100 such studies would still show one by chance.";

    /// <summary>
    /// Gets the p-value of Fisher's exact test, raised where tiles of a patient are alike: its normal deviate is divided by the root of the
    /// design effect, as the interval's standard error is multiplied by it.
    /// </summary>
    public static double GetProbability(TwoByTwo table) => table.DesignEffect == 1 ? table.FisherP
        : 2 * Normal.CDF(0, 1, Normal.InvCDF(0, 1, table.FisherP / 2) / Math.Sqrt(table.DesignEffect));
}
