using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// A study: its sites, data, model, training and reports. A site receives only this record and weights, never code. Immutable; its hash
/// (<see cref="ProtocolEncoding"/>) identifies the study.
/// </summary>
/// <remarks>
/// Several models share one study, because sites split patients by a secret of the study, so separate studies cannot be paired.
/// Engine, report and passport see each model as a plain protocol. Policy and dossier add up all models.
/// </remarks>
public sealed record StudyProtocol
{
    /// <summary>Gets the short name, same pattern as a site id.</summary>
    public required string Study { get; init; }

    /// <summary>Gets the title, one line.</summary>
    public required string Title { get; init; }

    /// <summary>Gets the question in plain language, for the start of the report.</summary>
    public string Question { get; init; } = "";

    /// <summary>Gets a caution that the report prints next to the results, e.g. "stand-in hospitals" or "sanity check".</summary>
    public string Caution { get; init; } = "";

    /// <summary>Gets the seeds of the runs; every random draw of a run follows from its seed.</summary>
    public required ImmutableArray<ulong> Seeds { get; init; }

    /// <summary>Gets the sites, in site-id order.</summary>
    public required ImmutableArray<SiteSpec> Sites { get; init; }

    /// <summary>Gets whether the hospitals' data are on one computer, so that the study need not imitate a federation.</summary>
    public bool? OneComputer { get; init; }

    /// <summary>Gets every variable the study reads.</summary>
    public required ImmutableArray<Variable> Dictionary { get; init; }

    /// <summary>Gets the criteria that every patient must meet, in the order of the flow diagram; null: none.</summary>
    public ImmutableArray<Criterion>? Include { get; init; }

    /// <summary>Gets whether patients without a bag are excluded; null: such a patient is an error.</summary>
    public bool? RequireSlides { get; init; }

    /// <summary>Gets the stain of the slides that the study uses; <c>any</c>: every stain; null: H&amp;E.</summary>
    public string? Stain { get; init; }

    /// <summary>Gets what is predicted.</summary>
    public required TaskSpec Task { get; init; }

    /// <summary>Gets the inputs of the prediction.</summary>
    public required InputSpec Inputs { get; init; }

    /// <summary>Gets how patients are split into training and test sets.</summary>
    public required SplitSpec Split { get; init; }

    /// <summary>Gets the head, as blocks. With <see cref="Models"/> it repeats the first one's, and is not used.</summary>
    public required ModelSpec Model { get; init; }

    /// <summary>Gets rounds, batches and optimiser; a strategy may override them. With <see cref="Models"/>, see each of those.</summary>
    public required TrainingSpec Training { get; init; }

    /// <summary>Gets the federated strategies.</summary>
    public required ImmutableArray<StrategySpec> Strategies { get; init; }

    /// <summary>
    /// Gets the models of a study with several, one for each strategy; null: all strategies train <see cref="Model"/>. With several,
    /// <see cref="Inputs"/> are those of all together, and <see cref="StudyModels.ForModel"/> gets the settings of one.
    /// </summary>
    public ImmutableArray<StudyModel>? Models { get; init; }

    /// <summary>Gets the model that answers a study with several: its name, or <see cref="StudyModels.ByValidation"/>.</summary>
    public string? Primary { get; init; }

    /// <summary>Gets the models to compare the federated ones with; null fields fall back to <see cref="Training"/>.</summary>
    public required BaselineSpec Baselines { get; init; }

    /// <summary>Gets which sites must contribute to close a round.</summary>
    public QuorumSpec Quorum { get; init; } = new();

    /// <summary>Gets how updates are masked; null: as in a draft.</summary>
    public SecureAggregationSpec? SecureAggregation { get; init; }

    /// <summary>Gets the guarantee of differential privacy; null for none.</summary>
    public PrivacySpec? Privacy { get; init; }

    /// <summary>
    /// Gets the guarantee of the external hospitals, in a validation or beside hospitals that train under an agreement; null: they send
    /// exact totals too.
    /// </summary>
    public PrivacySpec? ExternalPrivacy { get; init; }

    /// <summary>Gets the metrics, intervals and suppression.</summary>
    public ReportingSpec Reporting { get; init; } = new();

    /// <summary>Gets the figures over all hospitals; null: as in a draft.</summary>
    public AnalysesSpec? Analyses { get; init; }

    /// <summary>Gets the model that runs start from; null: its weights are drawn.</summary>
    public StartSpec? Start { get; init; }

    /// <summary>
    /// Gets the first digits of the hash of the study that this one updates; null for none. A test of a finished model then has only
    /// the patients who were not in that study.
    /// </summary>
    public string? Updates { get; init; }

    /// <summary>Gets one of the <see cref="RetiredKeys"/>. Only a stored protocol has it, and it is kept for the hash.</summary>
    [JsonInclude]
    internal JsonElement? Tune { get; init; }

    /// <inheritdoc cref="Tune"/>
    [JsonInclude]
    internal JsonElement? Aggregation { get; init; }

    /// <inheritdoc cref="Tune"/>
    [JsonInclude]
    internal JsonElement? Late { get; init; }

    /// <inheritdoc cref="Tune"/>
    [JsonInclude]
    internal double? NormFactor { get; init; }

    /// <summary>Gets the cohorts that have tested the finished models on the same computer. Only a report's copy has any.</summary>
    internal ImmutableArray<SiteId> AddedCohorts { get; init; } = [];

    /// <summary>Gets whether this copy is that of a report about a validation at one hospital, on its own computer.</summary>
    internal bool IsOwnValidation { get; init; }

    /// <summary>Gets whether the study is only stored and read, because it has one of the <see cref="RetiredKeys"/>.</summary>
    internal bool IsRetired => RetiredKeys.Find(this).Any();

    /// <summary>Gets whether it was approved with totals that no hospital sends any more. A finished study keeps its report.</summary>
    internal bool HasRetiredTotals => HasOlderTotals && (Privacy is null || Analyses!.IsOfSecondVersion);

    /// <summary>Gets whether an earlier release began it. Its models keep their risks.</summary>
    internal bool HasOlderTotals => Analyses?.Version < AnalysesSpec.NewestVersion;

    /// <summary>Gets whether the patients of several hospitals are in one place, and get exact figures.</summary>
    internal bool IsPooled => OneComputer is true && Sites.Length > 1 && this.EachModel().All(model => model.Plan.Recipe.CanRunLocally);

    /// <summary>Gets how the study trains, and what leaves its hospitals.</summary>
    internal TrainingPlan Plan => TrainingPlan.Of(this);

    /// <summary>Gets whether nothing is trained: all sites only test the model that the protocol names.</summary>
    [JsonIgnore]
    public bool IsEvaluation => Start is not null && !NeedsSums && Training is { Rounds: 0, EarlyStopping: null }
        && Strategies.All(s => s.Rounds is null) && Sites.All(s => s.Role == SiteRole.External);

    /// <summary>Gets whether sites release sums that scale inputs; a given model comes with those of its training.</summary>
    [JsonIgnore]
    public bool NeedsSums => Inputs.UsesSums && Start?.Scaling is null;

    /// <summary>
    /// Gets the sites whose approval starts a run and whose results are averaged: those that train; in an evaluation all.
    /// </summary>
    [JsonIgnore]
    public ImmutableArray<SiteId> MainSites
    {
        get
        {
            var all = IsEvaluation;
            return [.. Sites.Where(s => all || s.Role == SiteRole.Train).Select(s => s.Id).Order()];
        }
    }
}
