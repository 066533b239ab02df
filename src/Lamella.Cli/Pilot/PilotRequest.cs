namespace Lamella.Cli;

/// <summary>The arguments of <c>pilot</c>.</summary>
/// <param name="Slides">The extraction, without its table yet. Its folder may have features in place of slides.</param>
/// <param name="AddDevice">Gives the extraction the graphics card, once its encoder is known.</param>
/// <param name="Licence">The licence of an encoder's weights; null if it is not given.</param>
internal sealed record PilotRequest(
    StudyDraftRequest Draft, SlidesJob Slides, Func<SlidesJob, SlidesJob> AddDevice, string? Licence, bool IsUnconfined)
{
    /// <summary>Gets the words of <c>--external</c>; null if it is not given.</summary>
    public string[]? External { get; init; }

    /// <summary>Gets the word of <c>--rival</c>; null if it is not given.</summary>
    public string? Rival { get; init; }

    /// <summary>Gets the budget of <c>--budget</c>; null if it is not given.</summary>
    public TileBudget? Budget { get; init; }

    /// <summary>Gets whether an encoder would run on a GPU.</summary>
    public bool HasGpu { get; init; }

    /// <inheritdoc cref="StudyEntry.SlidesOfFeatures"/>
    public string? SlidesOfFeatures { get; init; }
}
