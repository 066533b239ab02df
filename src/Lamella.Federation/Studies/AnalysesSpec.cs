using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// Asks for figures over all hospitals, which come from masked sums after each model's training (docs/explanations/tally.md).
/// </summary>
public sealed record AnalysesSpec
{
    internal const int MaxThresholds = 2, MaxTerms = 8, MaxSubgroups = 3, MaxLevels = 6, MaxRiskGroups = 4, MaxTimes = 8;

    /// <summary>The version that drafts get.</summary>
    internal const int NewestVersion = 4;

    /// <summary>The version of release 0.6.0, which its stored studies keep.</summary>
    internal const int OldestVersion = 2;

    /// <summary>
    /// Gets which totals the hospitals send. A new study has version 4. Versions 2 and 3 had noisy totals, and are only read. A stored
    /// protocol without a version is retired.
    /// </summary>
    public int? Version { get; init; }

    /// <summary>Gets whether a study of version 2 or 3 asked for exact counts. A new one without the guarantee always has them.</summary>
    public bool? Exact { get; init; }

    /// <summary>Gets the probabilities from which a patient of a binary task is called positive; null: none.</summary>
    public ImmutableArray<double>? Thresholds { get; init; }

    /// <summary>Gets the variables beside which the score of the slides gets an odds or hazard ratio; null: no such ratios.</summary>
    public ImmutableArray<string>? AdjustFor { get; init; }

    /// <summary>Gets the codes that count as one in ratios and subgroups; null: none.</summary>
    [JsonInclude]
    internal ImmutableArray<CodeMerger>? MergeCodes { get; init; }

    /// <summary>Gets the variables in whose groups the model is also tested; null: none.</summary>
    public ImmutableArray<SubgroupSpec>? Subgroups { get; init; }

    /// <summary>Gets the number of groups by predicted risk whose survival is shown; null: three.</summary>
    public int? RiskGroups { get; init; }

    /// <summary>Gets the rising scores at which a finished model's further risk groups begin; null: a validation cuts again.</summary>
    public ImmutableArray<double>? RiskCuts { get; init; }

    /// <summary>
    /// Gets what each clinical column predicts of a finished model's slide score, [outputs, columns]; null: a validation with the guarantee
    /// does not test whether the slides add.
    /// </summary>
    public ImmutableArray<double>? SlideMirror { get; init; }

    /// <summary>Gets the rising times at which survival is estimated; null: round times that fit the dictionary.</summary>
    public ImmutableArray<double>? Times { get; init; }

    /// <summary>Gets whether extreme errors are counted, and widen the interval of a private R²; null: they are not.</summary>
    public bool? CountOutliers { get; init; }

    /// <summary>
    /// Gets whether a private C-index or R² first measures the size of the times or numbers; null: it takes the dictionary's, as stored
    /// studies did.
    /// </summary>
    [JsonInclude]
    internal bool? MeasureScale { get; init; }

    /// <summary>Gets whether the hospitals count the slides that they have excluded or outlined by hand; null: they do not.</summary>
    public bool? CountCorrections { get; init; }

    /// <summary>Gets the model of the updated study with which the new ones are compared on the new patients; null: none.</summary>
    public string? EarlierModel { get; init; }

    /// <summary>Gets whether tied times count half, held-out patients are cut again, and private ones have only their figure.</summary>
    internal bool IsOfSecondVersion => Version == OldestVersion;

    /// <summary>Keeps the keys that a study with differential privacy has.</summary>
    internal AnalysesSpec KeepPrivate() => new() { Version = Version, CountOutliers = CountOutliers, MeasureScale = MeasureScale };

    /// <summary>Gets the variables that the analyses read besides the outcome.</summary>
    internal ImmutableArray<string> ListVariables() => [.. (AdjustFor ?? []).Union((Subgroups ?? []).Select(group => group.Variable))];
}
