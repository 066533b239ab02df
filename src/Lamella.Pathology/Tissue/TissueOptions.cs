namespace Lamella.Pathology;

/// <summary>Options for detecting tissue.</summary>
internal sealed record TissueOptions
{
    /// <summary>Gets the method. Default: <see cref="TissueMethod.Otsu"/>.</summary>
    public TissueMethod Method { get; init; } = TissueMethod.Otsu;

    /// <summary>Gets the width in pixels of the border that is ignored because of edge artefacts. Default: 10.</summary>
    public int Border { get; init; } = 10;

    /// <summary>Gets the radius in pixels of the dilation. Default: 1.</summary>
    public int Dilation { get; init; } = 1;

    /// <summary>Gets the minimum size of an object in pixels. Default: 100.</summary>
    public int MinObjectPixels { get; init; } = 100;

    /// <summary>Gets the minimum distance in micrometres between separate pieces of tissue. Default: 500.</summary>
    public double CutGap { get; init; } = 500;
}
