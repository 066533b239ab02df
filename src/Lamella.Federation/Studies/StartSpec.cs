using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// A finished model that runs start from, instead of drawn weights. Hospitals approve its hash, so nobody can exchange it.
/// </summary>
/// <remarks>
/// A validation is a study without rounds, so that it needs no second way to approve, score and report. All its sites must be
/// external, so a hospital that reads "nothing is trained" cannot be asked to train.
/// </remarks>
/// <param name="Model">SHA-256 of the file of weights.</param>
/// <param name="Scaling">SHA-256 of the sums that scaled the inputs of its training; null: hospitals release sums if needed.</param>
public sealed record StartSpec(string Model, string? Scaling = null)
{
    /// <summary>Names of the files wherever a finished model is kept.</summary>
    public const string ModelName = "model.safetensors", ScalingName = "scaling.json";

    /// <summary>
    /// Gets the SHA-256 of the weights that a study trained, from which a passport derived these; null if they are the same. Hospitals
    /// find the model's training patients by it.
    /// </summary>
    public string? Origin { get; init; }

    /// <summary>Gets the hashes of its files.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Files => Scaling is null ? [Model] : [Model, Scaling];
}
