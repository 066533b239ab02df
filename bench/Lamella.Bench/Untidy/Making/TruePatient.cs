namespace Lamella.Bench;

/// <summary>A slide of a made-up patient.</summary>
/// <param name="Suffix">What follows her id in its name.</param>
internal sealed record TrueSlide(string Suffix, float[] Features);

/// <summary>A made-up patient, as the clean cohort has her.</summary>
internal sealed record TruePatient
{
    /// <summary>Gets the id as the files' names have it.</summary>
    public required string Id { get; init; }

    /// <summary>Gets the id as the table has it.</summary>
    public required string TableId { get; init; }

    /// <summary>Gets whether she has the positive class, or the event.</summary>
    public required bool IsPositive { get; init; }

    /// <summary>Gets the survival time: in days or months.</summary>
    public required double Time { get; init; }

    public required DateOnly Surgery { get; init; }

    /// <summary>Gets the age as a clean table has it; empty if it is unknown.</summary>
    public required string Age { get; init; }

    /// <summary>Gets the tumour's size in mm as a clean table has it; empty if it is unknown.</summary>
    public required string Size { get; init; }

    public required bool? IsMale { get; init; }

    public required string Hospital { get; init; }

    public required IReadOnlyList<TrueSlide> Slides { get; init; }

    /// <summary>Gets or sets the way that takes her out of the study; null if she takes part.</summary>
    public UntidyWay? Loss { get; set; }

    /// <summary>Gets the files of her slides, as a table names them.</summary>
    public List<string> Files { get; private init; } = [];

    /// <summary>Gets or sets a further file that a table would name, but that the study must leave out; null for none.</summary>
    public string? FurtherFile { get; set; }

    /// <summary>Copies her without what the untidy ways have done to her.</summary>
    public TruePatient ToClean() => this with
    {
        Id = TableId,
        Slides = [.. Slides.Select((slide, index) => slide with { Suffix = $"_A{index + 1}" })],
        Loss = null,
        Files = [],
        FurtherFile = null,
    };
}
