namespace Lamella.Pathology;

/// <summary>An open slide with its pyramid of images. Thread-safe.</summary>
internal interface ISlide : IDisposable
{
    /// <summary>Gets the slide's properties.</summary>
    SlideInfo Info { get; }

    /// <summary>Gets the levels, finest first; at least one.</summary>
    IReadOnlyList<SlideLevel> Levels { get; }

    /// <summary>Gets the kinds of metadata that may identify a person, without values.</summary>
    IReadOnlyList<IdentifyingInfo> Identifying { get; }

    /// <summary>
    /// Reads a rectangle of a level, 4 bytes per pixel in the order blue, green, red, unused. Transparent pixels get the slide's background
    /// colour. The rectangle must be inside the level.
    /// </summary>
    /// <param name="level">Index into <see cref="Levels"/>.</param>
    /// <param name="x">Left edge in pixels of that level.</param>
    /// <param name="y">Upper edge in pixels of that level.</param>
    /// <param name="width">Pixels per row.</param>
    /// <param name="height">Rows.</param>
    /// <param name="bgrx">Receives width * height * 4 bytes.</param>
    /// <returns>The actual position of the first pixel, within 0.5 px of (x, y), because the library uses whole level-0 pixels.</returns>
    /// <exception cref="SlideException">The rectangle is unreadable.</exception>
    (double X, double Y) Read(int level, long x, long y, int width, int height, Span<byte> bgrx);
}
