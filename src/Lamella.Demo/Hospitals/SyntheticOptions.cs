namespace Lamella.Demo;

/// <summary>How much data to generate.</summary>
internal sealed record SyntheticOptions
{
    /// <summary>The share of patients whose outcome contradicts their tissue.</summary>
    public const double LabelNoise = 0.05;

    /// <summary>How much the stain varies between the slides of a hospital, as a relative standard deviation.</summary>
    public const double StainVariation = 0.12;

    /// <summary>Gets the random seed. Default: 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Gets the patients per hospital, one slide each. Default: 100.</summary>
    public int PatientsPerSite { get; init; } = 100;

    /// <summary>Gets the mean width of a slide in pixels. Slides vary by up to 15 %; their height is 80 % of the width.</summary>
    public int SlideWidth { get; init; } = 1000;

    /// <summary>
    /// Gets whether responders differ by a small focus of lymphocytes inside a lesion, and not by the share of lesion. The truth files then
    /// outline the focus. Default: false.
    /// </summary>
    public bool HasFocalPattern { get; init; }

    /// <summary>Gets the number of painting threads; it does not affect the data.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;
}
