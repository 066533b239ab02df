namespace Lamella.Worker;

/// <summary>
/// Judges by their <see cref="SlideDistance"/> whether new patients are unlike those of a study, singly and as a group. The study gives
/// the average distance. How widely distances scatter depends on the encoder, and is estimated from the new patients.
/// </summary>
internal sealed class SlideLikeness
{
    /// <summary>Fewer patients do not show how distances scatter.</summary>
    public const int MinGroup = 10;

    /// <summary>
    /// The 95th percentile of chi-squared with one degree of freedom. At most 5 % of patients exceed it, however normal features are
    /// correlated (Szekely and Bakirov, 2003).
    /// </summary>
    private const double WidestLimit = 3.84;

    /// <summary>
    /// The median distance up to which a group is taken for the same tissue at another hospital. Of TCGA's 16 largest breast hospitals,
    /// 15 lie within it. The other is as far away as kidneys are, so a very different laboratory gets the warning too.
    /// </summary>
    private const double OtherHospital = 1.2;

    /// <summary>The 97.5th percentile of the standard normal distribution.</summary>
    private const double Score = 1.96;

    /// <summary>A normal distribution's standard deviation over its median absolute deviation.</summary>
    private const double MadFactor = 1.4826;

    private readonly double limit;

    public SlideLikeness(DistanceReference study, IReadOnlyList<double> distances)
    {
        limit = study.Expect(WidestLimit);
        if (distances.Count < MinGroup)
            return;

        // Wilson and Hilferty (1931): the cube root of a chi-squared variable over its mean is normal, with variance v and mean 1 - v.
        // It scatters least if all features are independent: v = 2 / (9 features).
        var roots = distances.Select(Math.Cbrt).ToList();
        var centre = Median(roots);
        var observed = centre > 0 ? MadFactor * Median(roots.Select(root => Math.Abs(root - centre))) / centre : 0;

        // The estimate is raised by about two of its standard errors.
        var scatter = Math.Max(observed * (1 + (2 / Math.Sqrt(distances.Count))), Math.Sqrt(2.0 / 9 / study.Features));
        var variance = Math.Min(2.0 / 9, (scatter * scatter) + Math.Pow(study.RelativeError / 3, 2));
        var percentile = Math.Pow(1 - variance + (Score * Math.Sqrt(variance)), 3);

        // The usual difference between hospitals is not held against single patients.
        var typical = Median(distances);
        limit = Math.Min(limit, Math.Clamp(typical, study.Expect(1), study.Expect(OtherHospital)) * percentile);

        // A median has pi / 2 times the variance of a mean, and a cube has three times the relative deviation of its root.
        var sampling = Math.Pow(3 * scatter, 2) * ((Math.PI / 2 / distances.Count) + (1.0 / study.Patients));
        var error = study.Expect(1) * Math.Sqrt(sampling + Math.Pow(study.RelativeError, 2));
        IsGroupUnlike = typical > study.Expect(OtherHospital) + (Score * error);
    }

    /// <summary>Gets whether the typical new patient is too far from the study; null for too few patients.</summary>
    public bool? IsGroupUnlike { get; }

    public bool IsUnlike(double distance) => distance > limit;

    /// <summary>Judges rows that are scaled for a model. Nothing is known of that scale, so the limit allows for the most noise.</summary>
    public static bool IsUnlikeByAnyScale(IBagSource scaled)
    {
        var noisiest = new DistanceReference(int.MaxValue, scaled.Dimension, scaled.Dimension, PublishedScale.MaxNoise);
        return new SlideLikeness(noisiest, []).IsUnlike(scaled.ComputeMean().Average(score => score * score));
    }

    public static double Median(IEnumerable<double> values)
    {
        var sorted = values.Order().ToList();
        return (sorted[(sorted.Count - 1) / 2] + sorted[sorted.Count / 2]) / 2;
    }
}
