using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>One arm under one seed.</summary>
public sealed record RunResult
{
    /// <summary>
    /// <c>local:{site}</c>, <c>ensemble</c>, <c>federated</c>, <c>pooled</c> or <c>left-out</c>; see <see cref="ArmNames"/>.
    /// </summary>
    public required string Arm { get; init; }

    /// <summary>Name of the strategy of a federated arm; null for the others.</summary>
    public string? Strategy { get; init; }

    /// <summary>The seed of all random draws of the run.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Rounds trained; 0 for the ensemble.</summary>
    public required int Rounds { get; init; }

    /// <summary>Wall-clock seconds of training and testing.</summary>
    public required double Seconds { get; init; }

    /// <summary>SHA-256 of the model file in lower-case hex; null for the ensemble, which has no model of its own.</summary>
    public string? ModelSha256 { get; init; }

    /// <summary><c>completed-degraded</c> if a site was missing from a round; null (and not written) if every round was complete.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Status { get; init; }

    /// <summary>The setting that was chosen on training patients; null (and not written) if there was no choice.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Setting { get; init; }

    /// <summary>Metrics by scope, pooled first, then the sites in site-id order.</summary>
    public required ImmutableArray<MetricResult> Metrics { get; init; }

    internal MetricResult? FindMetric(string scope, string name) =>
        Metrics.FirstOrDefault(metric => metric.Scope == scope && metric.Name == name);
}
