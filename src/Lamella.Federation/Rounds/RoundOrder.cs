namespace Lamella.Federation;

/// <summary>A site's work in a round. The site derives it from its own verified copy of the ledger.</summary>
/// <param name="Round">The round: training rounds from 1, preparation rounds up to 0.</param>
/// <param name="Kind">The requested work.</param>
/// <param name="ModelSha256">Blob of the published model.</param>
/// <param name="ControlSha256">Blob of the strategy's control, or of the fits of a masked regression; null without.</param>
/// <param name="AggregatesSha256">Blob of the preparation round's totals; null without.</param>
/// <param name="VisitsPerSite">Number of rounds of the whole run that include a site, for learning-rate schedules.</param>
/// <param name="Metrics">Requested figures about patients that the site has approved.</param>
internal sealed record RoundOrder(
    RunId Run, int Round, RoundKind Kind, string ModelSha256, string? ControlSha256, string? AggregatesSha256, int VisitsPerSite,
    ImmutableArray<string> Metrics) : SiteOrder(Run)
{
    /// <summary>Gets the attempt whose masks hide the update.</summary>
    public required AttemptOrder Attempt { get; init; }
}
