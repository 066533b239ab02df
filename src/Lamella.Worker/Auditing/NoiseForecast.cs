namespace Lamella.Worker;

/// <summary>The accuracy that a regression reached with differential privacy, in a cross-validation on training patients.</summary>
/// <param name="Strategy">The name of the model or strategy.</param>
/// <param name="Metric">The task's primary metric; see <see cref="MetricNames"/>.</param>
/// <param name="WithoutNoise">The metric of the same fit without noise; null if the patients do not allow a trial.</param>
/// <param name="WithNoise">The metric for each draw of the noise; empty in the same case.</param>
internal sealed record NoiseForecast(string Strategy, string Metric, int Patients, double? WithoutNoise, ImmutableArray<double> WithNoise)
{
    /// <summary>The least by which a useful model exceeds guessing.</summary>
    private const double MinGain = 0.1;

    /// <summary>Gets what <see cref="PrivateAttack"/> found; null if it was not run.</summary>
    internal MembershipRisk? Attack { get; init; }

    /// <summary>Gets whether a value of the metric is hardly better than guessing.</summary>
    public bool IsNearChance(double value) => value < (Metric == MetricNames.R2 ? 0 : 0.5) + MinGain;
}
