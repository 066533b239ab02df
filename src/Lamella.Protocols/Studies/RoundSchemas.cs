using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>Keys of <c>quorum</c>, <c>secureAggregation</c> and <c>privacy</c>.</summary>
internal static class RoundSchemas
{
    /// <summary>What it takes to close a round.</summary>
    public static readonly GroupSchema Quorum = new(
        new("sites", CountOrZero(1000), "The minimum number of contributing sites. 0, the default, means all training sites."),
        new("sampleShare", new NumberSchema(0, 1, isMinExclusive: true),
            "The minimum share of all training patients at the contributing sites."),
        new("required", new ListSchema(Id, 1, 1000), "Sites without which no round closes. Default: none."));

    /// <summary>How updates are masked.</summary>
    public static readonly GroupSchema SecureAggregation = new(
        new("perturbation", new SwitchSchema(),
            "With on (the default), regressions get secret weights and noise, and rare codes are counted over all hospitals. With off, "
                + "sums are exact."),
        RetiredSchema.Key("blur", new SwitchSchema(), "Write 'perturbation' in its place."),
        new("commonCode", Count(1_000_000),
            "A code stays in the model if this many patients of one hospital have it. Otherwise a code needs patients of several "
                + $"hospitals. Default: {RareCodes.MinCommon}."),
        new("mergeRareCodes", new FlagSchema(),
            "With true (the default), a rare stage or grade is merged with its neighbour, and any other rare code counts as unknown. "
                + "With false, a rare code is scored like the last code of its variable."),
        new("deadlineHours", new NumberSchema(0, 1e5, isMinExclusive: true),
            "How long an absent hospital is waited for before an attempt begins without it. Default: 72."),
        new("attempts", Count(1000),
            "Attempts that one approval covers; a withdrawal, a restore or a lost hospital ends one. Default: 3; "
                + "with privacy always 1."));

    /// <summary>The epsilon of differential privacy.</summary>
    public static readonly NumberSchema Epsilon = new(0, 1000, isMinExclusive: true);

    /// <summary>Differential privacy.</summary>
    public static readonly GroupSchema Privacy = new(
        new("epsilon", Epsilon, "The bound, at delta 1e-5; smaller is stronger.", true),
        RetiredSchema.Key("cuts", new ListSchema(new NumberSchema(0, 1e12), 1, 50), RetiredKeys.PrivateSteps.Remedy),
        RetiredSchema.Key("sharedBy", Count(1000), RetiredKeys.PrivateSteps.Remedy),
        RetiredSchema.Key("scaleBags", Flag, RetiredKeys.PrivateSteps.Remedy),
        RetiredSchema.Key("scaleNumbers", Flag, RetiredKeys.PrivateSteps.Remedy));
}
