namespace Lamella.Bench;

/// <summary>How far a stated number may lie from the true one.</summary>
internal static class AllowedError
{
    /// <summary>One unit of the last digit that a report prints.</summary>
    public const double Rounding = 0.001;

    /// <summary>A figure that is further off misleads a reader, whatever its noise.</summary>
    private const double Misleading = 0.1;

    /// <summary>What sorting scores into ranges may change.</summary>
    private const double Binning = 0.01;

    /// <summary>Gets the error of a figure from totals. Their noise is constant, so it weighs less the more patients there are.</summary>
    public static double OfNoisyFigure(int informativePatients, string scope)
    {
        // About four standard deviations, in patients. External hospitals each add the full noise.
        var noise = scope == StatedFigure.External ? 5.0 : 2.0;
        return Math.Min(Misleading, Binning + (noise / informativePatients));
    }

    /// <summary>Gets the error of a figure under the guarantee, whose noise is that of up to four patients.</summary>
    public static double OfPrivateFigure(int informativePatients) => Math.Min(Misleading, Binning + (4 * 4.0 / informativePatients));

    /// <summary>Gets the error of a count from totals: about four standard deviations of a sum of a few noisy cells.</summary>
    public static int OfNoisyCount(StudyShape shape) => shape.Has(Trait.Privacy) ? 75 : 12;
}
