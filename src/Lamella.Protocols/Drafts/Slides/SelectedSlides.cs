namespace Lamella.Protocols;

/// <summary>What a draft found and decided about a hospital's slides.</summary>
internal sealed record SelectedSlides
{
    /// <summary>Gets the stain of the study; null without slides.</summary>
    public string? Stain { get; init; }

    /// <summary>Gets the stain of each slide that is left out for it.</summary>
    public List<string> OtherStains { get; } = [];

    /// <summary>Gets the rows of the patients who so have no slide.</summary>
    public HashSet<int> RowsWithoutSlide { get; } = [];
}
