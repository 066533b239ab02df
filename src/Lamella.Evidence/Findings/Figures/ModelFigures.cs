using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>All figures about one model of a study and its rivals. Totals, signed scores and predictions each add theirs.</summary>
/// <param name="Metric">The task's first metric; higher is better.</param>
internal sealed record ModelFigures(string Study, string ProtocolSha256, string Metric)
{
    /// <summary>Gets each arm on each scope.</summary>
    [JsonPropertyName("summaries")]
    [JsonRequired]
    public ImmutableArray<ArmFigure> Arms { get; init; } = [];

    /// <summary>Gets each federated strategy minus the own models, the ensemble and the pooled model, as far as they ran.</summary>
    [JsonPropertyName("comparisons")]
    [JsonRequired]
    public ImmutableArray<ArmDifference> Differences { get; init; } = [];

    /// <summary>Gets the figure from folds that keep each hospital whole; null unless a pooled study has it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ArmFigure? LeftOut { get; init; }

    /// <summary>Gets the figure minus the own models' mean at external or left-out hospitals; null if it was not tested.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ArmDifference? Elsewhere { get; init; }

    /// <summary>Gets where an own model or the ensemble does clearly better, by Holm's method; null if that was not tested.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ArmDifference>? BetterRivals { get; init; }

    /// <summary>Gets the comparison with a column of a pilot's table; null without one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RivalFindings? Rival { get; init; }

    /// <summary>Gets what predicts the outcome without reading the tissue; null between real hospitals.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ArmFigure>? Shortcuts { get; init; }

    /// <summary>Gets the figure of a regression on the slides alone for each group. The record has them among its groups.</summary>
    [JsonIgnore]
    public ImmutableArray<ArmFigure> SlidesAlone { get; init; } = [];

    /// <summary>Gets the model that these figures are about; null in a study with one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Model { get; init; }

    /// <summary>Gets all models of a study with several; empty in a study with one.</summary>
    public ImmutableArray<ModelOverview> Models { get; init; } = [];

    /// <summary>Gets the adjusted ratio of the slide score; null if it is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SlideEffect? SlideEffect { get; init; }

    /// <summary>Gets the adjusted change of a numeric outcome for one standard deviation of the slide score; null if unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ArmDifference? SlideSlope { get; init; }

    /// <summary>Gets the warning of predictors that may give away the outcome; null without any.</summary>
    [JsonPropertyName("warning")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? LeakWarning { get; init; }

    /// <summary>Gets <see cref="Model"/> among all models; null in a study with one.</summary>
    internal ModelOverview? ShownModel => Models.FirstOrDefault(model => model.Name == Model);

    /// <summary>Gets the comparison that answers the study: the first strategy minus the hospitals' own models.</summary>
    internal ArmDifference? OverOwn => Differences.FirstOrDefault(difference => difference.Rival.Kind == ArmKind.OwnModels);

    public ArmFigure? Find(ArmId arm, PatientScope scope) => Arms.FirstOrDefault(figure => figure.Arm == arm && figure.Scope == scope);

    public ArmFigure? FindShortcut(ArmKind kind) => Shortcuts?.FirstOrDefault(figure => figure.Arm.Kind == kind);
}
