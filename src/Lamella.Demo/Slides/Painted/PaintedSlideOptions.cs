namespace Lamella.Demo;

internal sealed record PaintedSlideOptions
{
    /// <summary>Gets the folder for the slides: new, empty, or written with the same options.</summary>
    public required string OutputFolder { get; init; }

    /// <summary>Gets the random seed. Default: 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Gets the number of slides, one patient each, 1 to 10,000. Default: 12.</summary>
    public int Slides { get; init; } = 12;

    /// <summary>
    /// Gets the fictional hospital (<see cref="PaintedSlideBuilder.Hospitals"/>) whose stain and scanner to simulate. Default: the first.
    /// </summary>
    public string? Hospital { get; init; }

    /// <summary>Gets the share of slides with a lesion, 0 to 1. Default: 0.5.</summary>
    public double PositiveShare { get; init; } = 0.5;

    /// <summary>Gets the share of lesion in the tissue of positive slides.</summary>
    public double LesionShare { get; } = 0.25;

    /// <summary>Gets the approximate share of tissue on the slide.</summary>
    public double TissueShare { get; } = 0.45;

    /// <summary>Gets the width of a slide in pixels, 256 to 200,000; the height is 80 % of it. Default: 3,200.</summary>
    public int Width { get; init; } = 3200;

    /// <summary>Gets the resolution in um/px, 0.1 to 4. Default: 0.5.</summary>
    public double MicronsPerPixel { get; init; } = 0.5;

    /// <summary>Gets the storage options; <see cref="MicronsPerPixel"/> sets the resolution.</summary>
    public PyramidOptions Pyramid { get; init; } = new();

    /// <summary>Gets the number of slides to paint at the same time; it does not affect the slides.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Gets the receiver of the completed share, 0 to 1.</summary>
    public IProgress<double>? Progress { get; init; }
}
