namespace Lamella.Pathology;

/// <summary>
/// Finds ink of any colour among the cells of an overview.
/// 1. Areas with a colour that tissue lacks, or that let little light through, are suspect.
/// 2. A close look clears those that have light gaps. Without one, only a clear sign counts.
/// 3. Where a coloured pen was used, its paler strokes are sought too.
/// 4. Each stroke is followed to where it fades.
/// </summary>
/// <param name="signs">The signs of each cell.</param>
/// <param name="closeUp">Null if the slide is too coarse to show gaps between cells.</param>
internal sealed class InkFinder(CoarseOverview cells, ColourSigns[] signs, StainRange stains, CloseUp? closeUp)
{
    // Areas in square micrometres: the smallest dot, a pale fragment of a stroke, and enough ink to show that a pen was used.
    private const double MinDot = 6400, MinFragment = 1920, MinPen = 64_000;

    private const double FadingMicrons = 64;

    /// <summary>One close look stands for a square of this side.</summary>
    private const double SquareMicrons = 256;

    /// <summary>If so many looks across a piece agree, they stand for all of it.</summary>
    private const int FirstLooks = 8;

    private static readonly (ColourSigns Clear, ColourSigns Faint)[] Hues =
        [(ColourSigns.Cold, ColourSigns.FaintlyCold), (ColourSigns.Warm, ColourSigns.FaintlyWarm)];

    private readonly bool[] ink = new bool[signs.Length];

    /// <returns>True for each cell under ink.</returns>
    public bool[] Find()
    {
        AddStrokes(ColourSigns.Clear, MinDot);
        if (closeUp is not null)
            AddStrokes(ColourSigns.Dense | ColourSigns.FaintlyDark, MinDot);
        if (!ink.Contains(true))
            return ink;

        foreach (var (clear, faint) in Hues)
        {
            if (PixelMasks.List(ink).Count(cell => (signs[cell] & clear) != 0) >= cells.CountCells(MinPen))
                AddStrokes(faint, MinFragment);
        }

        FollowStrokes();
        return ink;
    }

    private void AddStrokes(ColourSigns sign, double minArea)
    {
        var suspect = PixelMasks.Select(signs, sign);
        if (!suspect.Contains(true))
            return;

        // A close look must lie wholly inside the stroke.
        var margin = closeUp is null ? 1 : cells.GetRadius(CloseUp.Microns / 2);
        var core = cells.Shrink(suspect, margin);
        if (!core.Contains(true))
            return;

        if (closeUp is not null)
        {
            foreach (var piece in PixelObjects.ListPieces(core, cells.Width, cells.Height))
                ClearTissue(piece, core);
        }

        var strokes = cells.Grow(core, margin);
        PixelObjects.RemoveSmall(strokes, cells.Width, cells.Height, cells.CountCells(minArea));
        PixelMasks.Unite(ink, strokes);
    }

    private void ClearTissue(List<int> piece, bool[] core)
    {
        var side = cells.GetRadius(SquareMicrons);
        var squares = cells.Divide(piece.Where(cell => !ink[cell]), side);
        var looks = squares.ConvertAll(square => new Lazy<bool>(() => IsCovered(square[square.Count / 2])));
        var firstLooks = Math.Min(FirstLooks, looks.Count);
        var answers = Enumerable.Range(0, firstLooks).Select(look => looks[look * looks.Count / firstLooks].Value).Distinct().ToList();
        foreach (var (square, look) in squares.Zip(looks))
        {
            var isCovered = answers is [var common] ? common : look.Value;
            square.ForEach(cell => core[cell] = isCovered);
        }
    }

    private bool IsCovered(int cell) => stains.IsWidelyCovered(closeUp!.ReadLightest(cells.Locate(cell)));

    private void FollowStrokes()
    {
        var faint = PixelMasks.Select(signs, ColourSigns.Clear | ColourSigns.Faint);
        var reached = new bool[ink.Length];
        for (var step = 0; step < cells.GetRadius(FadingMicrons); step++)
        {
            ink.CopyTo(reached, 0);
            PixelMasks.Intersect(cells.Grow(reached, 1), faint);
            PixelMasks.Unite(ink, reached);
        }
    }
}
