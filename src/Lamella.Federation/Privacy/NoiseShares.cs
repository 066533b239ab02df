namespace Lamella.Federation;

/// <summary>
/// Divides the noise of perturbation among the training hospitals. Variances add up, so each of K hospitals adds 1 / √K of the standard
/// deviation. But one of two hospitals can subtract its own part from a sum, so each adds all of it.
/// </summary>
internal static class NoiseShares
{
    /// <summary>Gets whether each training hospital's own noise is all that a sum needs.</summary>
    public static bool EachAddsAll(StudyProtocol study) => study.MainSites.Length < SecureAggregationSpec.UsualMinSites;

    /// <summary>Counts the hospitals whose noise makes up the declared noise together.</summary>
    /// <param name="sites">The training hospitals of the attempt.</param>
    public static int Count(StudyProtocol study, int sites) => EachAddsAll(study) ? 1 : sites;

    /// <summary>
    /// Counts the hospitals whose noise a guarantee relies on. Half of those that are named are taken to be honest, and all that an attempt
    /// lacks may be among them.
    /// </summary>
    public static int CountHonest(int named, int present) => Math.Max(1, ((named + 1) / 2) - (named - present));

    /// <summary>Gets the standard deviation of a sum's noise, as a multiple of the declared one.</summary>
    public static double GetTotalFactor(StudyProtocol study) => EachAddsAll(study) ? Math.Sqrt(study.MainSites.Length) : 1;
}
