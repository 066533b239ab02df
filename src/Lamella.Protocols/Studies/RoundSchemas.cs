using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>
/// Keys of <c>quorum</c>, <c>aggregation</c>, <c>late</c> and <c>normFactor</c>: when a round closes and what becomes of its updates.
/// </summary>
internal static class RoundSchemas
{
    /// <summary>What it takes to close a round.</summary>
    public static readonly GroupSchema Quorum = new(
        new("sites", CountOrZero(1000), "The minimum number of contributing sites. 0, the default, means all training sites."),
        new("sampleShare", new NumberSchema(0, 1, isMinExclusive: true),
            "The minimum share of all training patients at the contributing sites."),
        new("required", new ListSchema(Id, 1, 1000), "Sites without which no round closes. Default: none."));

    /// <summary>How the sites' deltas become one.</summary>
    public static readonly KindSchema Aggregation = new(
        ("median", "Median of each value, Yin et al. 2018; sites count the same, whatever their size.", []),
        ("trimmed-mean", "Mean of each value without its largest and smallest, Yin et al. 2018; sites count the same.",
        [
            new("trim", new NumberSchema(0, 0.5, isMinExclusive: true, isMaxExclusive: true),
                "Share of the sites left out at each end, rounded up to whole sites.", true),
        ]),
        ("krum", "Mean of the updates nearest to the others, Blanchard et al. 2017; needs 2 hostile + 3 updates in a round.",
        [
            new("hostile", Count(1000), "Hostile sites to withstand.", true),
            new("keep", Count(1000), "Updates kept and averaged (default 1)."),
        ]),
        ("norm-clip", "Weighted mean of updates scaled down to a norm, Sun et al. 2019.",
        [
            new("norm", new NumberSchema(0, 1e9, isMinExclusive: true), "Largest norm. Default: the median of the round's norms."),
        ]));

    /// <summary>What becomes of late updates.</summary>
    public static readonly GroupSchema Late = new(
        new Field("weight", new NumberSchema(0, 1, isMinExclusive: true), "Factor on the weight of a late update.", true));

    /// <summary>How updates are masked.</summary>
    public static readonly GroupSchema SecureAggregation = new(
        new("perturbation", new SwitchSchema(),
            "With on (the default), regressions get secret weights and noise, and rare codes are counted over all hospitals. With off, "
                + "sums are exact."),
        new("blur", new SwitchSchema(), "Another name for perturbation, which ledgers and results use."),
        new("commonCode", Count(1_000_000),
            "A code stays in the model if this many patients of one hospital have it. By default, a code needs patients of several "
                + "hospitals."),
        new("mergeRareCodes", new FlagSchema(),
            "With true, a rare stage or grade is merged with its neighbour, and any other rare code counts as unknown. By default, a "
                + "rare code is scored like the last code of its variable."),
        new("deadlineHours", new NumberSchema(0, 1e5, isMinExclusive: true),
            "How long an absent hospital is waited for before an attempt begins without it. Default: 72."),
        new("attempts", Count(1000),
            "Attempts that one approval covers; a withdrawal, a restore or a lost hospital ends one. Default: 3; "
                + "with privacy always 1."));

    /// <summary>The epsilon of differential privacy.</summary>
    public static readonly NumberSchema Epsilon = new(0, 1000, isMinExclusive: true);

    /// <summary>Differential privacy.</summary>
    public static readonly GroupSchema Privacy = new(
        new("epsilon", Epsilon, "The bound, at delta 1e-5; smaller is stronger. A draft takes no other key of privacy.", true),
        new("cuts", new ListSchema(new NumberSchema(0, 1e12, isMinExclusive: true), 1, 50),
            "Survival: rising times that divide the follow-up into intervals. Default: multiples of the time's typical value."),
        new("sharedBy", Count(1000), "The number of models that share epsilon. Default: those of the study."),
        new("scaleBags", Flag, "Whether regressions estimate the scale of bags, within epsilon. Default: if sums would scale the bags."),
        new("scaleNumbers", Flag, "Whether regressions estimate the scale of clinical numbers, within epsilon. Default: if sums would "
            + "scale them, and one lacks typical or spread."));

    /// <summary>How far from the median norm an update may be.</summary>
    public static readonly NumberSchema NormFactor = new(1, 1e9, isMinExclusive: true);
}
