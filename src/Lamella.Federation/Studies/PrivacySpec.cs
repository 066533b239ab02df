namespace Lamella.Federation;

/// <summary>
/// Differential privacy for every training patient: each model takes a fixed number of steps on the sum of clipped gradients, with Gaussian
/// noise. All models of a study share its epsilon, which compares data with and without one patient.
/// </summary>
public sealed record PrivacySpec
{
    /// <summary>The steps of each model.</summary>
    public const int Steps = 40;

    /// <summary>How many of a model's steps estimate the scale of its inputs, where they have none.</summary>
    internal const int ScaleSteps = 16;

    /// <summary>Maximum length of a patient's gradient.</summary>
    public const double Clip = 1;

    /// <summary>The delta of every guarantee and budget.</summary>
    public const double Delta = 1e-5;

    /// <summary>The epsilon that drafts offer.</summary>
    internal const double UsualEpsilon = 5;

    public required double Epsilon { get; init; }

    /// <summary>Gets the times that divide the follow-up of a survival study into intervals; null for other tasks.</summary>
    public ImmutableArray<double>? Cuts { get; init; }

    /// <summary>Gets the number of models that share the epsilon.</summary>
    public int SharedBy { get; init; } = 1;

    /// <summary>Gets whether regressions spend their first steps on the scale of the bags' columns; null: no.</summary>
    public bool? ScaleBags { get; init; }

    /// <summary>Gets whether regressions spend their first steps on the scale of the clinical numbers; null: no.</summary>
    public bool? ScaleNumbers { get; init; }

    /// <summary>Gets the cost of the whole study; see <see cref="PrivacyAccountant"/>.</summary>
    public double GetCost() => PrivacyAccountant.GetCost(Epsilon, Delta);

    /// <summary>Gets the cost of one step: one over the squared noise multiplier.</summary>
    public double GetStepCost() => GetCost() / ((double)Steps * SharedBy);

    /// <summary>Gets the least standard deviation of one hospital's noise: half of the hospitals together add what a step costs.</summary>
    [Obsolete("Hospitals add more noise than this, to pay for their number of patients and for hospitals that an attempt lacks.")]
    public double GetDeviation(int sites) => Clip / Math.Sqrt(GetStepCost() * ((sites + 1) / 2));

    /// <summary>Rounds a number of patients up to 10, 20, 50, 100, 200 and so on.</summary>
    public static long RoundUp(long patients)
    {
        var step = 10L;
        for (var turn = 0; step < patients; turn++)
            step = turn % 3 == 1 ? step / 2 * 5 : step * 2;
        return step;
    }

    /// <summary>Gets a lower limit of the patients behind a number that may have been rounded up.</summary>
    internal static long GetLeastBehind(long patients) => patients <= RoundUp(1) ? 1 : Math.Max(RoundUp(1), patients * 2 / 5) + 1;
}
