namespace Lamella.Site;

/// <summary>Requests the counts of decisive tiles for a study, from what readers answered.</summary>
/// <param name="Study">The study's hash.</param>
/// <param name="Key">Which tile is which.</param>
/// <param name="Readers">The answers of each reader.</param>
/// <param name="Seen">The counts that a person has agreed to send; null before.</param>
internal sealed record TileCountsRequest(string Study, TileKey Key, ImmutableArray<TileAnswers> Readers, TileCounts? Seen = null)
{
    /// <summary>Gets what happens to results without each kind of tissue.</summary>
    public ImmutableArray<TestedTissue> Tissues { get; init; } = [];
}
