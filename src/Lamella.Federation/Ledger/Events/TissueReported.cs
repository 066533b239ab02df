namespace Lamella.Federation;

/// <summary>A site says who has its tissue review. It gives neither a number nor a reason, so no person signs it.</summary>
internal sealed record TissueReported(SiteId Site, long Number, Head Seen, string Study, TissueTurn Turn)
    : SiteStatement(Site, Number, Seen)
{
    public const string Name = "tissue-reported";
}

internal enum TissueTurn
{
    /// <summary>A pathologist can name the tiles.</summary>
    Naming,

    /// <summary>The counts wait for a data steward.</summary>
    Signing,

    /// <summary>The hospital cannot answer.</summary>
    Refused,
}
