using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The key <c>comparisons</c> of <c>findings.json</c>: arms averaged over seeds, and their differences.</summary>
/// <param name="Study">The study's short name.</param>
/// <param name="ProtocolSha256">Hash of the protocol's canonical bytes.</param>
/// <param name="Metric">The primary metric, by which arms are compared; higher is better.</param>
/// <param name="Summaries">Each arm on each scope.</param>
/// <param name="Comparisons">Each federated strategy against the sites' own models, and against ensemble and pooled, if they
/// ran.</param>
internal sealed record StudyComparisons(
    string Study, string ProtocolSha256, string Metric, ImmutableArray<ArmSummary> Summaries, ImmutableArray<ArmComparison> Comparisons)
{
    /// <summary>
    /// Gets what predicts the outcome without reading the tissue, and how well the inputs tell the hospital (<see cref="ShortcutNames"/>);
    /// null (and not written) in a deployed study.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ArmSummary>? Shortcuts { get; init; }

    /// <summary>Gets the model that summaries and comparisons are about; null (and not written) in a study with one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Model { get; init; }

    /// <summary>Gets all models of a study with several; null (and not written) in a study with one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ModelResult>? Models { get; init; }

    /// <summary>Gets whether the slides tell more than the protocol's clinical variables; null (and not written) if unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SlideEffect? SlideEffect { get; init; }

    /// <summary>
    /// Gets the adjusted change of a numeric outcome for one standard deviation of the slide score; null (and not written) if unknown.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ArmComparison? SlideSlope { get; init; }

    /// <summary>Compares with the federated model on clinical variables alone.</summary>
    public const string ClinicalModel = "clinical-model";

    /// <summary>Gets the warning of predictors that may give away the outcome; null (and not written) without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Warning { get; init; }

    /// <summary>Compares with sites' own models, each on its own test patients.</summary>
    public const string OwnModel = "own-model";
}
