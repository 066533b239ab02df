namespace Lamella.Pathology;

/// <summary>The properties of a slide file, without names, dates or serial numbers.</summary>
/// <param name="Format">Vendor as reported by the slide library (<c>aperio</c>, <c>hamamatsu</c>, <c>generic-tiff</c>, ...), or
/// <c>picture</c>.</param>
/// <param name="Width">Pixels per row of level 0.</param>
/// <param name="Height">Rows of level 0.</param>
/// <param name="Resolution">Micrometres per pixel of level 0 as stated by the file, even if impossible; null if missing.</param>
internal sealed record SlideInfo(string Format, long Width, long Height, Resolution? Resolution)
{
    /// <summary>Format of a plain image.</summary>
    public const string Picture = "picture";

    /// <summary>Gets the part that was scanned: the whole slide, except in formats such as MIRAX and Leica SCN.</summary>
    [System.Diagnostics.CodeAnalysis.AllowNull]
    public ScannedArea ScannedArea { get => field ?? new ScannedArea(0, 0, Width, Height); init; }

    /// <summary>Gets the number of scanned areas that are laid side by side.</summary>
    internal int SceneCount { get; init; } = 1;

    /// <summary>Gets the number of the file's images that may be tissue and are not read.</summary>
    internal int LeftOutImageCount { get; init; }

    /// <summary>Gets the resolution in the TIFF tags of a file with OME's metadata; null if it is missing.</summary>
    internal Resolution? TagResolution { get; init; }

    /// <summary>Gets whether the file stores the four inks of a printer, and not red, green and blue.</summary>
    internal bool IsCmyk { get; init; }

    /// <summary>Gets the magnification of the objective that the file states; null if it is missing.</summary>
    internal double? Magnification { get; init; }

    /// <summary>Gets whether the file has an ICC colour profile.</summary>
    internal bool HasColourProfile { get; init; }

    /// <inheritdoc cref="SlideDescription.Device"/>
    internal string Device { get; init; } = "";
}
