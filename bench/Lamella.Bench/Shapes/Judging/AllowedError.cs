namespace Lamella.Bench;

/// <summary>How far a stated number may lie from the true one.</summary>
internal static class AllowedError
{
    /// <summary>One unit of the last digit that a report prints.</summary>
    public const double Rounding = 0.001;

    /// <summary>A figure that is further off misleads a reader, whatever its noise.</summary>
    private const double Misleading = 0.1;

    /// <summary>What sorting scores into ranges may change.</summary>
    public const double Binning = 0.01;

    /// <summary>Gets the error of a figure from totals. Their noise is constant, so it weighs less the more patients there are.</summary>
    public static double OfNoisyFigure(int informativePatients, string scope)
    {
        // About four standard deviations, in patients. External hospitals each add the full noise.
        var noise = scope == StatedFigure.External ? 5.0 : 2.0;
        return Math.Min(Misleading, Binning + (noise / informativePatients));
    }

    /// <summary>
    /// Gets the error of a figure under the guarantee: four standard deviations of its noise at epsilon 8. That can mislead, so
    /// <see cref="PrivateCoverage"/> judges the intervals.
    /// </summary>
    /// <param name="exact">The figure of the predictions.</param>
    public static double OfPrivateFigure(int informativePatients, StudyShape shape, string group, double exact)
    {
        // The noise, in informative patients. That of R² is larger, and grows with the unexplained share.
        var noise = shape.Has(Trait.Number) ? 9 * Math.Pow(Math.Max(1, 1 - exact), 2) : 2.7;
        return Binning + (4 * noise * GetNoiseFactor(shape, group) / informativePatients);
    }

    /// <summary>Gets the error of a count from totals: about four standard deviations of a sum of a few noisy cells.</summary>
    public static double OfNoisyCount(StudyShape shape, string group = StatedFigure.Overall)
    {
        if (!shape.Has(Trait.Privacy))
            return 12;

        // Each outcome's count has the noise sqrt(2) / (mu sqrt(share)), with mu = 1.67 and the share 0.18 * 0.08.
        const double CellNoise = 7.1;
        var classes = shape.Has(Trait.Classes) ? 3 : 2;
        var cells = shape.Has(Trait.Number) ? 1 : classes;
        return 4 * CellNoise * Math.Sqrt(cells) * GetNoiseFactor(shape, group);
    }

    /// <summary>Gets a report's noise, relative to that of training patients with slides, whose share of the cost is 0.18.</summary>
    private static double GetNoiseFactor(StudyShape shape, string group)
    {
        if (group != StatedFigure.Overall)
            return Math.Sqrt(0.18);
        return shape.Has(Trait.TableOnly) ? Math.Sqrt(0.18 / 0.35) : 1;
    }
}
