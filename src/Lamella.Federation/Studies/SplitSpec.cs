using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>How patients are split into training and test sets; always by patient, never by slide or tile.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(ColumnSplit), "column")]
[JsonDerivedType(typeof(SeededSplit), "seeded")]
[JsonDerivedType(typeof(FoldSplit), "folds")]
[JsonDerivedType(typeof(CrossValidation), "cross-validation")]
public closed record SplitSpec
{
    /// <summary>
    /// Gets the share of each training hospital's patients who are its validation set under every seed and for every model. They are never
    /// tested, so that a choice by them depends on no test patient. Null: only early stopping sets patients aside, for each seed.
    /// </summary>
    public double? ValidationShare { get; init; }

    /// <summary>
    /// Gets the size of a hospital's validation set. Its loss is a reported figure, so it has at least the smallest cell.
    /// </summary>
    public int CountValidation(int patients, int minimumCell) =>
        ValidationShare is { } share ? Math.Max(Math.Max(1, minimumCell), (int)Math.Round(share * patients)) : 0;

    /// <summary>Gets whether the same patients are tested under every seed.</summary>
    [JsonIgnore]
    public bool IsSameForAllSeeds => this is ColumnSplit or SeededSplit { Seed: not null };

    /// <summary>Gets whether the hospitals' maps say who is tested.</summary>
    internal bool ReadsMarks => this is ColumnSplit or CrossValidation { TestSet: true, TestShare: null };

    /// <summary>Gets the seed to which a run's results belong: in a cross-validation, all folds of a complete one together.</summary>
    public virtual ulong RepetitionOf(ulong seed) => seed;
}

/// <summary>A column of the site's table decides (the site's map names column and codes).</summary>
public sealed record ColumnSplit : SplitSpec;

/// <summary>Each site draws its test patients, stratified by outcome class or event.</summary>
/// <param name="TestShare">Share of test patients, above 0 and below 1.</param>
/// <param name="Seed">Fixed seed of the draw; null: the run's seed, so that every seed has its own split.</param>
public sealed record SeededSplit(double TestShare, ulong? Seed = null) : SplitSpec;

/// <summary>
/// k-fold cross-validation: patients are divided into k stratified folds, and the run of seed s is tested on fold s mod k. Seeds 0 to k-1
/// make one complete cross-validation, seeds k to 2k-1 the next one.
/// </summary>
/// <param name="Folds">Number of folds, at least 2.</param>
/// <param name="Seed">Seed of the division; null: each complete cross-validation divides the patients again.</param>
/// <param name="Within">The split whose training patients are divided; null: all patients are.</param>
internal sealed record FoldSplit(int Folds, ulong? Seed = null, OuterSplit? Within = null) : SplitSpec
{
    public override ulong RepetitionOf(ulong seed) => seed / (ulong)Folds;

    /// <summary>Gets the seeds of the runs of complete cross-validations.</summary>
    public IEnumerable<ulong> RunsOf(IEnumerable<ulong> repetitions) =>
        repetitions.SelectMany(r => Enumerable.Range(0, Folds).Select(fold => checked((r * (ulong)Folds) + (ulong)fold)));
}

/// <summary>
/// Every patient is tested under every seed, by a model that was trained on the other folds. One run trains the models of all folds.
/// The study's model is their mean; that of a regression with a fixed penalty is a final fit on all patients.
/// </summary>
/// <param name="Folds">Number of folds, at least 2.</param>
public sealed record CrossValidation(int Folds = 5) : SplitSpec
{
    /// <summary>
    /// Gets whether each hospital's map marks a test set. Its patients are in no fold, and test the released model. Null: no.
    /// </summary>
    public bool? TestSet { get; init; }

    /// <summary>Gets the chance with which each patient's secret lot puts her into the test set; null: the maps mark it.</summary>
    public double? TestShare { get; init; }

    /// <summary>Gets the external hospitals that are reported apart from the test set, with all their patients; null: none.</summary>
    public ImmutableArray<SiteId>? OutsideTestSet { get; init; }

    /// <summary>Gets whether a hospital's marks decide which of its patients are in the test set.</summary>
    internal bool HasTestSetAt(SiteId site) => TestSet is true && OutsideTestSet?.Contains(site) is not true;
}

/// <summary>A split under a seed. Its test patients take no part in what is chosen within it.</summary>
internal sealed record OuterSplit(SplitSpec Split, ulong Seed);
