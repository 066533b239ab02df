using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Worker;

/// <summary>Sorts and describes neighbouring features of a bag, one in each lane of a vector. Sums run in ascending order.</summary>
/// <param name="count">Number of tiles.</param>
internal sealed class SortedColumns(int count) : IDisposable
{
    private readonly Scratch<Vector<float>> memory = new(LaneSort.GetCapacity(count));

    private Span<Vector<float>> Values => memory.Span[..count];

    /// <summary>Sorts the columns from <paramref name="first"/> on; returns how many fit.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int Load(ReadOnlySpan<float> rows, int width, int first)
    {
        var values = Values;
        var lanes = Math.Min(Vector<float>.Count, width - first);
        for (var r = 0; r < values.Length; r++)
        {
            var row = rows.Slice((r * width) + first, lanes);
            if (lanes == Vector<float>.Count)
                values[r] = new Vector<float>(row);
            else
                row.CopyTo(MemoryMarshal.Cast<Vector<float>, float>(values[r..]));
        }

        LaneSort.Sort(memory.Span, count);
        return lanes;
    }

    /// <summary>Copies one sorted column.</summary>
    public float[] GetColumn(int lane)
    {
        var values = Values;
        var column = new float[count];
        for (var r = 0; r < column.Length; r++)
            column[r] = values[r][lane];
        return column;
    }

    /// <summary>Computes the values of a statistic. Shares are 0, because they depend on a cut.</summary>
    public Vector<float>[] Describe(TileStatistic statistic) => statistic switch
    {
        TileStatistic.Mean when Mean() is var (low, high) => [Vector.Narrow(low, high)],
        TileStatistic.Spread => [Spread()],
        TileStatistic.Quartiles => Array.ConvertAll(PooledBag.Quartiles, Quantile),
        TileStatistic.Share => [Vector<float>.Zero],
        _ => [Values[^1]],
    };

    public void Dispose() => memory.Dispose();

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private (Vector<double> Low, Vector<double> High) Mean()
    {
        Vector.Widen(Values[0], out var low, out var high);
        foreach (var value in Values[1..])
            (low, high) = (low + Vector.WidenLower(value), high + Vector.WidenUpper(value));
        return (low / count, high / count);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Vector<float> Spread()
    {
        var (mean, low, high) = (Mean(), Vector<double>.Zero, Vector<double>.Zero);
        foreach (var value in Values)
        {
            var (left, right) = (Vector.WidenLower(value) - mean.Low, Vector.WidenUpper(value) - mean.High);
            (low, high) = (low + (left * left), high + (right * right));
        }

        return Vector.Narrow(Vector.SquareRoot(low / count), Vector.SquareRoot(high / count));
    }

    /// <summary>Interpolates linearly (type 7 of Hyndman and Fan 1996).</summary>
    private Vector<float> Quantile(double share)
    {
        var place = share * (count - 1);
        var below = (int)place;
        if (below + 1 >= count)
            return Values[^1];
        var (start, step) = (Values[below], Values[below + 1] - Values[below]);
        return Vector.Narrow(Vector.WidenLower(start) + ((place - below) * Vector.WidenLower(step)),
            Vector.WidenUpper(start) + ((place - below) * Vector.WidenUpper(step)));
    }
}
