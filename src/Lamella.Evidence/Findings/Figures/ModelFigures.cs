namespace Lamella.Evidence;

/// <summary>
/// All figures about one model of a study and its rivals. Totals, signed scores and a simulation's predictions each add theirs. The
/// findings and every page read them here, and <see cref="ComparisonsExport"/> writes their rows.
/// </summary>
/// <param name="Metric">The task's first metric; higher is better.</param>
internal sealed record ModelFigures(string Study, string ProtocolSha256, string Metric)
{
    public static ModelFigures None { get; } = new(Study: "", ProtocolSha256: "", Metric: "");

    public ImmutableArray<ArmFigure> Arms { get; init; } = [];

    public ImmutableArray<ArmDifference> Differences { get; init; } = [];

    /// <summary>Gets what predicts the outcome without reading the tissue; null between real hospitals.</summary>
    public ImmutableArray<ArmFigure>? Shortcuts { get; init; }

    /// <summary>Gets the figure of a regression on the slides alone for each group; empty unless a local study has one.</summary>
    public ImmutableArray<ArmFigure> SlidesAlone { get; init; } = [];

    /// <summary>Gets the model that these figures are about; null in a study with one.</summary>
    public string? Model { get; init; }

    /// <summary>Gets all models of a study with several; empty in a study with one.</summary>
    public ImmutableArray<ModelOverview> Models { get; init; } = [];

    /// <summary>Gets the adjusted ratio of the slide score; null if it is unknown.</summary>
    public SlideEffect? SlideEffect { get; init; }

    /// <summary>Gets the adjusted change of a numeric outcome for one standard deviation of the slide score; null if unknown.</summary>
    public ArmDifference? SlideSlope { get; init; }

    /// <summary>Gets the warning of predictors that may give away the outcome; null without any.</summary>
    public string? LeakWarning { get; init; }

    /// <summary>Gets the figure that stands for every arm, because all are one model on the same patients; else null.</summary>
    public ArmFigure? OfEveryArm { get; init; }

    /// <summary>Gets <see cref="Model"/> among all models; null in a study with one.</summary>
    public ModelOverview? ShownModel => Models.FirstOrDefault(model => model.Name == Model);

    /// <summary>Gets the comparison that answers the study: the first strategy minus the hospitals' own models.</summary>
    public ArmDifference? OverOwn => Differences.FirstOrDefault(difference => difference.Rival.Kind == ArmKind.OwnModels);

    public ArmFigure? Find(ArmId arm, PatientScope scope) => Arms.FirstOrDefault(figure => figure.Arm == arm && figure.Scope == scope);

    public ArmFigure? FindShortcut(ArmKind kind) => Shortcuts?.FirstOrDefault(figure => figure.Arm.Kind == kind);
}
