namespace Lamella.Pathology;

/// <summary>
/// Tells stained tissue from the photo of a label, where a file does not say which image is which. A label is even paper with print on
/// it. Tissue has colour and texture nearly everywhere, and no black strokes on white.
/// </summary>
internal static class TissueLook
{
    /// <summary>The longer side of the reduced picture, and the side of the cells in which it is judged, in pixels.</summary>
    private const int MaxSide = 512, CellSide = 16;

    /// <summary>The standard deviation of grey from which a cell has texture. The reduction leaves less of a camera's noise.</summary>
    private const double MinTexture = 6;

    /// <summary>Print is darker than this grey, and its three values differ by less than this range.</summary>
    private const int MaxPrintGrey = 110, MaxPrintRange = 30;

    /// <summary>Paper is lighter than this grey.</summary>
    private const int MinPaperGrey = 150;

    /// <summary>Pigment and marking dye look like print, so one such cell is allowed for this many of tissue.</summary>
    private const int TissueForOnePrint = 10;

    private enum Cell
    {
        Blank,
        Print,
        Paper,
        Tissue,
    }

    /// <summary>Gets whether an image is too large for a photo, or shows tissue. One that cannot be decoded shows none.</summary>
    /// <param name="open">Opens the image's levels.</param>
    public static bool IsTissue(TiffImage image, Func<List<ITileLevel>> open)
    {
        if (!image.HasPhotoSize)
            return true;
        if (!image.IsDecodable)
            return false;

        var levels = open();
        return levels.TrueForAll(TiledSlide.CanRead) && IsTissue(Reduce(new TiledSlide(PlainTiff.Format, levels, null, [])));
    }

    private static RgbImage Reduce(TiledSlide slide)
    {
        var scale = Math.Max(1, (double)Math.Max(slide.Info.Width, slide.Info.Height) / MaxSide);
        var picture = RgbImage.Blank(Math.Max(1, (int)(slide.Info.Width / scale)), Math.Max(1, (int)(slide.Info.Height / scale)));
        var reader = new RegionReader(slide, PyramidCheck.UsableLevels(slide), Fidelity.Overview);
        reader.Read(0, 0, slide.Info.Width, slide.Info.Height, picture.Width, picture.Height, picture.Pixels);
        return picture;
    }

    private static bool IsTissue(RgbImage picture)
    {
        var cells = new List<Cell>();
        for (var top = 0; top + CellSide <= picture.Height; top += CellSide)
        {
            for (var left = 0; left + CellSide <= picture.Width; left += CellSide)
                cells.Add(Judge(picture, left, top));
        }

        var tissue = cells.Count(cell => cell == Cell.Tissue);
        var paper = cells.Count(cell => cell == Cell.Paper);
        var print = cells.Count(cell => cell == Cell.Print);
        return tissue > paper && tissue >= TissueForOnePrint * print;
    }

    private static Cell Judge(RgbImage picture, int left, int top)
    {
        const int Pixels = CellSide * CellSide;
        var printed = 0;
        var light = 0;
        var coloured = 0;
        var sum = 0.0;
        var squares = 0.0;
        for (var i = 0; i < Pixels; i++)
        {
            var pixel = picture.Row(top + (i / CellSide)).Slice(3 * (left + (i % CellSide)), 3);
            var grey = StainedPixel.Grey(pixel[0], pixel[1], pixel[2]);
            var (lowest, highest) = StainedPixel.Extremes(pixel[0], pixel[1], pixel[2]);
            sum += grey;
            squares += grey * grey;
            if (grey >= MinPaperGrey)
                light++;

            // An area that was not scanned may be filled with black.
            if (StainedPixel.IsBlack(pixel[0], pixel[1], pixel[2]))
                continue;
            if (grey < MaxPrintGrey && highest - lowest < MaxPrintRange)
                printed++;
            else if (StainedPixel.IsStained(pixel[0], pixel[1], pixel[2]))
                coloured++;
        }

        if (Math.Min(printed, light) >= 0.1 * Pixels)
            return Cell.Print;
        if (coloured < 0.75 * Pixels)
            return Cell.Blank;

        var variance = (squares / Pixels) - Math.Pow(sum / Pixels, 2);
        return variance >= MinTexture * MinTexture ? Cell.Tissue : Cell.Paper;
    }
}
