namespace Lamella.Federation;

/// <summary>
/// A request to score models on a site's own test patients after a run. The site derives it from its own verified copy of the ledger.
/// </summary>
/// <param name="ModelSha256">Blob of the run's model.</param>
/// <param name="AggregatesSha256">Blob of the preparation round's totals; null without.</param>
/// <param name="Arms">The models to score; see <see cref="ArmNames"/>. The local one is requested once for each seed.</param>
internal sealed record ScoreOrder(RunId Run, string ModelSha256, string? AggregatesSha256, ImmutableArray<string> Arms) : SiteOrder(Run)
{
    /// <summary>Gets the blob with the fits of a cross-validation; null without one.</summary>
    public string? FitsSha256 { get; init; }

    /// <summary>Gets whether the site's figures are withheld, because exact totals less these would expose a small hospital.</summary>
    public bool ExposesOthers { get; init; }

    /// <summary>Gets the rescaling of the model, if the site only tests it; null for none.</summary>
    public Rescaling? Rescaling { get; init; }

    /// <summary>Gets the hospitals to which the site sends its own model, in an order without arms.</summary>
    public ImmutableArray<ModelRecipient> Recipients { get; init; } = [];

    /// <summary>Gets the own models that the site tests, in an order without arms.</summary>
    public ImmutableArray<OwnModelSent> Received { get; init; } = [];
}
