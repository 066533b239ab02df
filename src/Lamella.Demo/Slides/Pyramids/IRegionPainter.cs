namespace Lamella.Demo;

/// <summary>Paints any square of a slide's level 0 on demand, so that a slide is never in memory as a whole. Thread-safe.</summary>
internal interface IRegionPainter
{
    /// <summary>Gets the colour of empty glass, with which squares are filled before painting.</summary>
    (byte Red, byte Green, byte Blue) Ground { get; }

    /// <summary>
    /// Paints a square; the same square always gives the same bytes. Squares at the right and lower edge may reach beyond the slide; the
    /// pixels there are ignored.
    /// </summary>
    /// <param name="x">Left edge in level-0 pixels.</param>
    /// <param name="y">Upper edge in level-0 pixels.</param>
    /// <param name="side">Side in pixels.</param>
    /// <param name="rgb">side * side * 3 bytes, row by row, filled with the colour of glass.</param>
    /// <returns>False if the square is empty and <paramref name="rgb"/> is unchanged; such squares are stored only once.</returns>
    bool Paint(int x, int y, int side, Span<byte> rgb);
}
