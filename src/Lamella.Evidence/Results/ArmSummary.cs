using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The primary metric of an arm on a scope, averaged over seeds.</summary>
/// <param name="Arm">The arm; see <see cref="ArmNames"/>.</param>
/// <param name="Strategy">Its strategy, when federated.</param>
/// <param name="Scope">The scope; see <see cref="ScopeNames"/>.</param>
/// <param name="Mean">Mean over the seeds with a defined value; null if no seed has one.</param>
/// <param name="Sd">Standard deviation over seeds (n - 1); null with fewer than two.</param>
/// <param name="Low">Lower end of the 95 % interval of the mean, over patients with the same seeds. A deployed study gives one
/// only for a site under one seed.</param>
/// <param name="High">Upper end.</param>
/// <param name="Seeds">Seeds with a defined value.</param>
/// <param name="N">Distinct test patients over all seeds; in a deployed study, the largest number under one seed.</param>
/// <param name="Withheld">Why the value is withheld; null (and not written) if it is not.</param>
/// <param name="Sites">Number of sites in a mean of sites, or behind a figure from totals; null (and not written) elsewhere.</param>
internal sealed record ArmSummary(
    string Arm,
    string? Strategy,
    string Scope,
    double? Mean,
    double? Sd,
    double? Low,
    double? High,
    int Seeds,
    int N,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Withheld = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Sites = null)
{
    /// <summary>Gets the level of the interval; null (and not written) where it is .95.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Level { get; init; }
}
