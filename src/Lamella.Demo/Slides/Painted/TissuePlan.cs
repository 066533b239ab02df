namespace Lamella.Demo;

/// <summary>The layout of tissue and lesions on a slide.</summary>
/// <param name="Width">Width in pixels.</param>
/// <param name="Height">Height in pixels.</param>
/// <param name="Lesions">The lesions, all within the tissue.</param>
/// <param name="Depth">Relative thickness of the section.</param>
/// <param name="Key">Random key for the details.</param>
internal sealed record TissuePlan(int Width, int Height, CellMask Tissue, LesionPlan Lesions, float Depth, ulong Key)
{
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

    /// <summary>Puts a focus where a lesion is deepest.</summary>
    public TissuePlan WithFocus()
    {
        var (deep, cell) = (Lesions.Cells, Tissue.Cell);
        while (deep.Eroded() is { Count: > 0 } deeper)
            deep = deeper;
        return this with
        {
            Focus = (from y in Enumerable.Range(0, Height / cell)
                     from x in Enumerable.Range(0, Width / cell)
                     where deep[x, y]
                     select ((int, int)?)((x * cell) + (cell / 2), (y * cell) + (cell / 2))).FirstOrDefault(),
        };
    }
}
