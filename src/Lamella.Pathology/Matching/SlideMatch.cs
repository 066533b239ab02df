namespace Lamella.Pathology;

/// <summary>How a table links a slide to a patient.</summary>
/// <param name="Name">The name by which the slide was found; null if its own numbers identify it.</param>
/// <param name="Depth">Number of the parts of its path, from the end, that agree with the table.</param>
internal sealed record SlideMatch(string Patient, string? Name, int Depth)
{
    /// <summary>Gets the cell that names the slide, as the table spells it; empty without a column of slides.</summary>
    public string Cell { get; init; } = "";
}
