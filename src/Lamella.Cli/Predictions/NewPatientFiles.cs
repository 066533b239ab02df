namespace Lamella.Cli;

/// <summary>Names the slides and the table to which a model is applied. What is null is absent, or detected.</summary>
/// <param name="Slides">One slide, or a folder of slides or features.</param>
internal sealed record NewPatientFiles(string? Slides, string? Table)
{
    public string? PatientColumn { get; init; }

    public string? SlideColumn { get; init; }

    /// <summary>Gets the extraction contract; null for that of the model's passport.</summary>
    public string? Contract { get; init; }

    public double? MicronsPerPixel { get; init; }

    /// <inheritdoc cref="SlidesJob.Owners"/>
    public ImmutableSortedDictionary<string, string>? Owners { get; init; }
}
