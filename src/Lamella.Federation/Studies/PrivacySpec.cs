using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// Differential privacy for every patient (docs/explanations/guarantee.md). Its epsilon compares data with and without one patient.
/// </summary>
public sealed record PrivacySpec
{
    /// <summary>The steps of each model in a retired study.</summary>
    internal const int Steps = 40;

    /// <summary>The delta of every guarantee and budget.</summary>
    public const double Delta = 1e-5;

    /// <summary>The epsilon of drafts, and the highest that a hospital accepts without the consortium's agreement.</summary>
    internal const double UsualEpsilon = 8;

    public required double Epsilon { get; init; }

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal ImmutableArray<double>? Cuts { get; init; }

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal int SharedBy { get; init; } = 1;

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal bool? ScaleBags { get; init; }

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal bool? ScaleNumbers { get; init; }

    /// <summary>Gets the cost of the whole study; see <see cref="PrivacyAccountant"/>.</summary>
    internal double GetCost() => PrivacyAccountant.GetCost(Epsilon, Delta);

    /// <summary>Gets what one step of a retired study has cost: one over the squared noise multiplier.</summary>
    internal double GetStepCost() => GetCost() / ((double)Steps * SharedBy);

    /// <summary>Rounds a number of patients up to 10, 20, 50, 100, 200 and so on.</summary>
    internal static long RoundUp(long patients)
    {
        var step = 10L;
        for (var turn = 0; step < patients; turn++)
            step = turn % 3 == 1 ? step / 2 * 5 : step * 2;
        return step;
    }

    /// <summary>Gets a lower limit of the patients behind a number that may have been rounded up.</summary>
    internal static long GetLeastBehind(long patients) => patients <= RoundUp(1) ? 1 : Math.Max(RoundUp(1), patients * 2 / 5) + 1;
}
