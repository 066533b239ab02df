namespace Lamella.Demo;

/// <summary>
/// Writes slides like scanners do: a TIFF with one tiled JPEG image per level, largest first, which OpenSlide reads as generic tiled TIFF.
/// It works row by row, so memory grows only with the slide's width, and stores the empty tile once. The same input and imaging library
/// give the same bytes.
/// </summary>
/// <remarks>
/// libvips writes only levels that halve, needs the whole picture, and stores each empty tile again. Directories precede the tiles,
/// so that tests can open a truncated file.
/// </remarks>
internal static class PyramidWriter
{
    private const int MaxSide = 1_000_000;
    private const long BigFrom = 1L << 30;

    /// <summary>Writes a slide atomically.</summary>
    /// <param name="path">The file; an existing one is replaced.</param>
    /// <param name="width">Width of level 0 in pixels, 1 to 1,000,000.</param>
    /// <param name="height">Height of level 0 in pixels, 1 to 1,000,000.</param>
    /// <param name="painter">Paints level 0.</param>
    /// <param name="options">The storage options.</param>
    /// <returns>Sizes of the levels in pixels, largest first.</returns>
    /// <exception cref="LamellaException">An option is out of range, or the file cannot be written.</exception>
    public static IReadOnlyList<(int Width, int Height)> Write(string path, int width, int height, IRegionPainter painter,
        PyramidOptions? options = null, CancellationToken cancellationToken = default) =>
        Write(path, (width, height), painter, options ?? new PyramidOptions(), damage: null, cancellationToken);

    /// <summary>
    /// Writes a slide; <paramref name="damage"/> changes tiles (level, column, row, pixels) before they are stored, for test fixtures.
    /// </summary>
    internal static IReadOnlyList<(int Width, int Height)> Write(string path, (int Width, int Height) size, IRegionPainter painter,
        PyramidOptions options, TileDamage? damage, CancellationToken cancellationToken)
    {
        options.Check();
        ArgumentOutOfRangeException.ThrowIfLessThan(Math.Min(size.Width, size.Height), 1, nameof(size));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Math.Max(size.Width, size.Height), MaxSide, nameof(size));
        var levels = PyramidLevel.Plan(size.Width, size.Height, options);
        var big = options.BigTiff ?? (long)size.Width * size.Height >= BigFrom;
        DurableFile.Replace(path, stream =>
        {
            try
            {
                // Directories come first, so that a reader finds them at once and a truncated file still opens.
                var container = new TiffContainer(stream, big, levels, options);
                new PyramidRun(levels, painter, options, container, damage).Run(cancellationToken);
                container.Finish();
            }
            catch (OverflowException fault)
            {
                throw new LamellaException(ErrorCodes.UsageWrong, $"'{path}' would exceed 4 GB, the "
                    + "limit of the TIFF format.", "Use BigTIFF, or reduce the slide's size.", fault);
            }
        });
        return [.. levels.Select(level => (level.Width, level.Height))];
    }
}
