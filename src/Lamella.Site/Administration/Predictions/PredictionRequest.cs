namespace Lamella.Site;

/// <summary>Asks to apply a finished model to new patients. Table, slides and contract are <see cref="DataChoices"/>.</summary>
/// <param name="Study">The study's name, or the first digits of its hash.</param>
internal sealed record PredictionRequest(string Study)
{
    /// <summary>Gets the model; null for the primary one.</summary>
    public string? Model { get; init; }

    /// <summary>Gets the table, with the columns and codes of the study's; null if slides are named after patients, and suffice.</summary>
    public string? Table { get; init; }

    /// <summary>Gets a folder of slides, or slides that were extracted before; null if the model reads none.</summary>
    public string? Slides { get; init; }

    /// <summary>Gets the table's column with the slide's file; null: detected.</summary>
    public string? SlideColumn { get; init; }

    /// <summary>Gets the extraction contract; null for that of the hospital's slides in the study.</summary>
    public string? Contract { get; init; }

    /// <summary>Gets the resolution of slides that do not state theirs; null: they are refused.</summary>
    public double? MicronsPerPixel { get; init; }

    /// <summary>Gets the checks and variables that would cost results, although a person says that the data are right.</summary>
    public string[] Confirmed { get; init; } = [];

    /// <summary>Gets whether the model's risks are adjusted to the outcomes in the table, also for later predictions.</summary>
    public bool Adjusts { get; init; }
}
