using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Lamella.Demo;

/// <summary>Gives the share of tissue in each pixel, 0 to 1: a mask with soft, irregular edges. Thread-safe.</summary>
internal sealed class TissueField
{
    private readonly CellMask mask;
    private readonly float[] soft;
    private readonly LatticeNoise coarse, fine;
    private readonly float gain;

    /// <param name="key">Key of the noise at the edge.</param>
    /// <param name="edge">Width of the edge in pixels.</param>
    public TissueField(CellMask mask, ulong key, float edge)
    {
        this.mask = mask;
        (coarse, fine) = (new LatticeNoise(key, 3 * mask.Cell), new LatticeNoise(key ^ 1, Math.Max(2, mask.Cell / 2)));
        // The softened mask rises over about four cells.
        gain = Math.Max(1, 4 * mask.Cell / edge);
        soft = Blurred(
            Blurred([.. Enumerable.Range(0, mask.Columns * mask.Rows).Select(i => mask[i % mask.Columns, i / mask.Columns] ? 1f : 0f)]));
    }

    /// <summary>Fills the share of tissue for a square; returns false if it contains no tissue.</summary>
    /// <param name="side">A multiple of four.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool Fill(Span<float> share, int x, int y, int side)
    {
        var (least, most) = Range(x, y, side);
        if (most <= 0)
            return false;
        if (least >= 0.9999f)
        {
            share.Fill(1);
            return true;
        }

        share.Clear();
        coarse.AddTo(share, x, y, side, 0.6f);
        fine.AddTo(share, x, y, side, 0.4f);
        var (above, below, band) = (new float[side], new float[side], int.MinValue);
        Vector128<float> one = Vector128<float>.One, half = Vector128.Create(0.5f), any = Vector128<float>.Zero;
        for (var row = 0; row < side; row++)
        {
            var (cell, fy) = Locate(y + row);
            if (cell != band)
            {
                band = cell;
                Interpolate(above, x, band);
                Interpolate(below, x, band + 1);
            }

            for (var column = 0; column < side; column += Vector128<float>.Count)
            {
                var pixels = share[((row * side) + column)..];
                var upper = Vector128.Create(above, column);
                var level = upper + (fy * (Vector128.Create(below, column) - upper));
                // Add noise only at the edge, where the mask is between 0 and 1.
                var frayed = level + (2.2f * level * (one - level) * Vector128.Create<float>(pixels));
                var tissue = Vector128.ClampNative(((frayed - half) * gain) + half, Vector128<float>.Zero, one);
                tissue.CopyTo(pixels);
                any += tissue;
            }
        }

        return any != Vector128<float>.Zero;
    }

    /// <summary>Gets the cell whose centre is the last before a pixel, and the pixel's distance from it in cells.</summary>
    private (int Cell, float Fraction) Locate(int pixel)
    {
        var at = (pixel / (float)mask.Cell) - 0.5f;
        var cell = (int)MathF.Floor(at);
        return (cell, at - cell);
    }

    /// <summary>Fills a line of pixels, from <paramref name="x"/> on, with the softened mask along a row of cells.</summary>
    private void Interpolate(float[] line, int x, int row)
    {
        for (var i = 0; i < line.Length; i++)
        {
            var (column, fx) = Locate(x + i);
            line[i] = Cell(column, row) + (fx * (Cell(column + 1, row) - Cell(column, row)));
        }
    }

    private float Cell(int column, int row) =>
        (uint)column < (uint)mask.Columns && (uint)row < (uint)mask.Rows ? soft[(row * mask.Columns) + column] : 0;

    private (float Least, float Most) Range(int x, int y, int side)
    {
        var (least, most) = (1f, 0f);
        for (var row = (y / mask.Cell) - 1; row <= ((y + side) / mask.Cell) + 1; row++)
        {
            for (var column = (x / mask.Cell) - 1; column <= ((x + side) / mask.Cell) + 1; column++)
                (least, most) = (Math.Min(least, Cell(column, row)), Math.Max(most, Cell(column, row)));
        }

        return (least, most);
    }

    private float[] Blurred(float[] values)
    {
        var blurred = new float[values.Length];
        for (var row = 1; row < mask.Rows - 1; row++)
        {
            for (var column = 1; column < mask.Columns - 1; column++)
            {
                var (at, sum) = ((row * mask.Columns) + column, 0f);
                for (var i = 0; i < 9; i++)
                    sum += values[at + ((i / 3) - 1) * mask.Columns + (i % 3) - 1];
                blurred[at] = sum / 9;
            }
        }

        return blurred;
    }
}
