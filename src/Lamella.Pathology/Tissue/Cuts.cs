namespace Lamella.Pathology;

/// <summary>
/// Tells several cuts on one slide apart: pieces of tissue nearer than a gap belong to one cut. Distance is measured on a grid of an eighth
/// of half the gap, so it is right to within an eighth of the gap.
/// </summary>
internal static class Cuts
{
    private const int CellsPerReach = 8;

    /// <summary>The cut of each pixel, 0 off tissue, else from 1 by left edge and then upper edge; and how many there are.</summary>
    /// <param name="mask">Tissue, width * height.</param>
    /// <param name="width">Pixels per row.</param>
    /// <param name="height">Rows.</param>
    /// <param name="gap">The gap in pixels.</param>
    public static (ushort[] Cuts, int Count) Number(bool[] mask, int width, int height, double gap)
    {
        // A gap of the whole picture makes one cut of all; a larger one could not do more.
        var reach = Math.Min(gap, 2.0 * (width + height)) / 2;
        var side = Math.Max(1, (int)(reach / CellsPerReach));
        var (columns, rows) = ((width + side - 1) / side, (height + side - 1) / side);
        var runs = PixelObjects.Runs(mask, width, height).Runs;
        var cells = new bool[columns * rows];
        foreach (var run in runs)
            cells.AsSpan(run.Row / side * columns)[(run.Start / side)..(((run.End - 1) / side) + 1)].Fill(true);
        Dilation.Disk(cells, columns, rows, (int)Math.Floor(reach / side));
        var objects = Label(cells, columns, rows, out var count);

        // The cells of a run touch each other, so they belong to one object.
        var pieces = runs.ToLookup(run => objects[(run.Row / side * columns) + (run.Start / side)]);
        var (cuts, number) = (new ushort[mask.Length], 0);
        foreach (var piece in pieces.OrderBy(p => p.Min(run => run.Start)).ThenBy(p => p.Min(run => run.Row)).ThenBy(p => p.Key))
        {
            number = Math.Min(number + 1, ushort.MaxValue);
            foreach (var run in piece)
                cuts.AsSpan((run.Row * width) + run.Start, run.End - run.Start).Fill((ushort)number);
        }

        return (cuts, Math.Min(count, ushort.MaxValue));
    }

    private static int[] Label(bool[] cells, int columns, int rows, out int count)
    {
        (var runs, count) = PixelObjects.Runs(cells, columns, rows);
        var objects = new int[cells.Length];
        foreach (var run in runs)
            objects.AsSpan((run.Row * columns) + run.Start, run.End - run.Start).Fill(run.Object);
        return objects;
    }
}
