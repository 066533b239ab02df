namespace Lamella.Demo;

/// <summary>The layout of tissue and lesions on a slide.</summary>
/// <param name="Width">Width in pixels.</param>
/// <param name="Height">Height in pixels.</param>
/// <param name="Lesions">The lesions, all within the tissue.</param>
/// <param name="Depth">Relative thickness of the section.</param>
/// <param name="Key">Random key for the details.</param>
internal sealed record TissuePlan(int Width, int Height, CellMask Tissue, LesionPlan Lesions, float Depth, ulong Key)
{
    /// <summary>Half the side of the square that is outlined around a focus, in pixels: about one tile.</summary>
    private const int FocusReach = 56;

    /// <summary>Gets the outlines of what decides the outcome: the lesions, or with a focal pattern the focus.</summary>
    public IReadOnlyList<SlideRegion> Outlines { get; private init; } = Lesions.Regions;

    /// <summary>Gets the centre of a focus of lymphocytes inside a lesion, in pixels; null for none.</summary>
    public (int X, int Y)? Focus { get; private init; }

    /// <param name="width">Width in pixels.</param>
    /// <param name="height">Height in pixels.</param>
    /// <param name="tissueShare">Approximate share of tissue on the slide.</param>
    /// <param name="lesionShare">Approximate share of lesion in the tissue; 0 for none.</param>
    public static TissuePlan Draw(ref RandomStream stream, int width, int height, double tissueShare, double lesionShare)
    {
        var tissue = TissueShape.Draw(ref stream, width, height, tissueShare);
        var inner = tissue.Eroded();
        var target = lesionShare > 0 ? Math.Max(1, (int)Math.Round(lesionShare * inner.Count)) : 0;
        var lesions = LesionPlan.Draw(ref stream, inner, target);
        return new TissuePlan(width, height, tissue, lesions, 0.9f + (0.2f * (float)stream.NextDouble()), stream.NextUInt64());
    }

    /// <summary>Gets the plan in which only a focus matters. If the slide has one, it lies where a lesion is deepest.</summary>
    public TissuePlan WithFocalPattern(bool hasFocus)
    {
        var (deep, cell) = (Lesions.Cells, Tissue.Cell);
        if (!hasFocus || deep.Count == 0)
            return this with { Outlines = [] };
        while (deep.Eroded() is { Count: > 0 } deeper)
            deep = deeper;
        var (x, y) = (from row in Enumerable.Range(0, deep.Rows)
                      from column in Enumerable.Range(0, deep.Columns)
                      where deep[column, row]
                      select ((column * cell) + (cell / 2), (row * cell) + (cell / 2))).First();
        var (left, top, right, bottom) =
            (Math.Max(0, x - FocusReach), Math.Max(0, y - FocusReach), Math.Min(Width, x + FocusReach), Math.Min(Height, y + FocusReach));
        return this with { Focus = (x, y), Outlines = [new([(left, top), (right, top), (right, bottom), (left, bottom)], [])] };
    }

}
