using System.Collections.Frozen;

namespace Lamella.Federation;

/// <summary>
/// Lists the names that each ledger format introduced, spelt as <see cref="WrittenNames"/> does. A released format never changes: a new
/// event, key or value needs a new format, and a test fails until it has one. What is below a listed key needs no line.
/// </summary>
internal static class FormatNames
{
    /// <summary>Format 1 requires the seed.</summary>
    public const string FoldsWithoutSeed = "split.kind: folds without seed";

    private static readonly (int Format, string[] Names)[] Introduced =
    [
        (2,
        [
            "tiles-reviewed", "model-scored.arm: fine-tuned", "model-scored.calibration", "model-scored.difference",
            "study-proposed.metrics: test-calibration", "study-proposed.metrics: tile-counts",
            "bags.pool", "bags.standardise", "baselines.fineTuned", "baselines.leftOut", "dictionary.spread", "dictionary.typical",
            "inputs.smallestGroup", "inputs.standardise: declared", "inputs.standardise: harmonised", "reporting.probabilityBins",
            "reporting.tileCategories", "reporting.verdict", "split.within", FoldsWithoutSeed, "start", "strategies.kind: lbfgs",
            "task.alsoPositive", "training.tilesPerStep", "tune",
        ]),
        (3,
        [
            "attempt-opened", "mask-key-offered", "model-scored.overClinical", "round-aggregated.totals", "round-opened.kind: counting",
            "run-restarted",
            "bags.standardise: reusable", "earlyStopping.minPatients", "earlyStopping.minRounds", "include", "inputs.standardise: reusable",
            "model.clinicalSpeed", "model.head: attention", "model.outcomeScale", "models", "primary", "privacy", "secureAggregation",
            "split.kind: cross-validation", "split.validationShare", "training.updatePrecision",
        ]),
        (4,
        [
            "question-answered", "question-asked",
            "model-scored.tally", "round-opened.kind: tally", "totals.tally", "study-proposed.metrics: analyses",
            "analyses", "model.clinicalSteps", "model.members", "secureAggregation.commonCode", "start.origin", "strategies.chooseRidge",
            "strategies.kind: custom", "task.loss: exponential", "task.typicalTime", "requireSlides",
        ]),
        (5,
        [
            "tissue-asked", "counts.isAutomatic", "counts.proposals",
            "change-requested", "bags.standardise: noisy", "inputs.standardise: noisy",
            "privacy.scaleBags", "privacy.scaleNumbers", "analyses.version", "split.testSet", "split.outsideTestSet",
            "updates", "clinical",
            "task.competingEvents", "stain", "extraction", "bags.extraction",
        ]),
        (6,
        [
            TissueReported.Name,
            "secureAggregation.mergeRareCodes", "analyses.countOutliers", "analyses.exact", "study-proposed.metrics: exact-totals",
            "extraction.outlines", "extraction.ignoreOutlines", "analyses.countCorrections", "extraction.tissue: structure",
            "study-proposed.replaces",
            "strategies.blendRidge", "model.clinicalPenalty", "blocks.function: leakyRelu", "optimiser.risingDecay",
            "analyses.earlierModel",
        ]),
        (7, ["extraction.tissue: gaps", "extraction.sampling: firstLook", "strategies.tolerance"]),
    ];

    private static readonly FrozenDictionary<string, int> Formats =
        Introduced.SelectMany(row => row.Names.Select(name => KeyValuePair.Create(name, row.Format))).ToFrozenDictionary();

    public static int Newest => Introduced[^1].Format;

    /// <summary>Gets the format that introduced a name.</summary>
    public static int FormatOf(string name) => Formats.GetValueOrDefault(name, LedgerFormat.First);
}
