namespace Lamella.Pathology;

/// <summary>A slide's thumbnail.</summary>
/// <param name="MicronsPerPixel">um per pixel of the image; 0 if the slide's resolution is unknown.</param>
/// <param name="UsableLevels">Number of levels, from level 0, that show the same image; coarser ones are broken and ignored.</param>
internal sealed record Overview(RgbImage Image, double MicronsPerPixel, int UsableLevels)
{
    /// <summary>Target um/px, so that tissue is detected at the same physical size for all scanners.</summary>
    public const double Standard = 8;

    /// <summary>Minimum longer side in pixels, if the slide has as many, so that small tissue cores are visible.</summary>
    public const int MinSide = 1024;

    /// <summary>Maximum longer side in pixels.</summary>
    public const int MaxSide = 4096;

    private const int WindowSide = 2048;

    /// <summary>Reads the thumbnail in blocks, on at most two threads.</summary>
    /// <param name="resolution">um/px of level 0; null if unknown.</param>
    /// <exception cref="SlideException">The slide is unreadable.</exception>
    public static Overview Read(ISlide slide, Resolution? resolution, CancellationToken cancellationToken = default)
    {
        // The size in square pixels of the mean resolution.
        var (across, down) = resolution is { Aspect: > Resolution.MaxSquareAspect }
            ? (slide.Info.Width * resolution.X / resolution.Mean, slide.Info.Height * resolution.Y / resolution.Mean)
            : (slide.Info.Width, slide.Info.Height);
        var longest = Math.Max(across, down);
        var wanted = resolution is { } r ? longest * r.Mean / Standard : 2 * MinSide;
        var scale = Math.Max(1, longest / Math.Clamp(wanted, MinSide, MaxSide));
        var usable = PyramidCheck.UsableLevels(slide);
        int columns = Math.Max(1, (int)Math.Round(across / scale)), rows = Math.Max(1, (int)Math.Round(down / scale));
        var image = RgbImage.Blank(columns, rows);
        // Level-0 pixels per pixel of the picture: its sides are whole, so they differ a little from the scale.
        double stepX = slide.Info.Width / (double)columns, stepY = slide.Info.Height / (double)rows;
        var level = slide.Levels[new RegionReader(slide, usable, Fidelity.Overview).LevelFor(stepX, stepY)];
        var block = Math.Max(16, (int)(WindowSide / Math.Max(stepX / level.ScaleX, stepY / level.ScaleY)));
        var blocks = from y in Enumerable.Range(0, (rows + block - 1) / block)
                     from x in Enumerable.Range(0, (columns + block - 1) / block)
                     select (X: x * block, Y: y * block);
        try
        {
            Parallel.ForEach(
                blocks,
                new ParallelOptions
                {
                    MaxDegreeOfParallelism = Math.Min(2, Environment.ProcessorCount),
                    CancellationToken = cancellationToken
                },
                () => (Reader: new RegionReader(slide, usable, Fidelity.Overview),
                    Pixels: new byte[Math.Min(block, columns) * Math.Min(block, rows) * 3]),
                (at, _, local) =>
                {
                    int width = Math.Min(block, columns - at.X), height = Math.Min(block, rows - at.Y);
                    local.Reader.Read(at.X * stepX, at.Y * stepY, width * stepX, height * stepY, width, height,
                        local.Pixels.AsSpan(0, width * height * 3));
                    for (var y = 0; y < height; y++)
                        local.Pixels.AsSpan(y * width * 3, width * 3).CopyTo(image.Row(at.Y + y)[(at.X * 3)..]);
                    return local;
                },
                static _ => { });
        }
        catch (AggregateException faults) when (faults.InnerExceptions.OfType<SlideException>().FirstOrDefault() is { } fault)
        {
            throw new SlideException(fault.Code, fault.Finding.Code, fault.Fault, fault.Remedy, faults);
        }

        return new Overview(image, resolution is null ? 0 : scale * resolution.Mean, usable);
    }
}
