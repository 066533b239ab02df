using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>The pairs of weights along a row, in groups of four output pixels. The last pixel is repeated to fill its group.</summary>
internal sealed class WeightQuads
{
    public WeightQuads(WeightPairs pairs)
    {
        var last = pairs.First.Length - 1;
        Count = pairs.Count;
        Starts = new (int, int, int, int)[(last / 4) + 1];
        Values = new Vector256<int>[Starts.Length * Count * 2];
        var next = 0;
        for (var group = 0; group < Starts.Length; group++)
        {
            var pixel = 4 * group;
            Starts[group] = (GetStart(pixel), GetStart(pixel + 1), GetStart(pixel + 2), GetStart(pixel + 3));
            for (var pair = 0; pair < Count; pair++)
            {
                Values[next++] = Vector256.Create(Spread(pixel, pair), Spread(pixel + 2, pair));
                Values[next++] = Vector256.Create(Spread(pixel + 1, pair), Spread(pixel + 3, pair));
            }
        }

        int GetStart(int pixel) => 4 * pairs.First[Math.Min(pixel, last)];

        Vector128<int> Spread(int pixel, int pair) => Vector128.Create(pairs.Values[(Math.Min(pixel, last) * Count) + pair]);
    }

    /// <inheritdoc cref="WeightPairs.Count"/>
    public int Count { get; }

    /// <summary>Gets where the inputs of each group's pixels begin, at four channels a pixel.</summary>
    public (int First, int Second, int Third, int Fourth)[] Starts { get; }

    /// <summary>
    /// Gets the pairs [groups, <see cref="Count"/>, 2], once for each channel: those of the first and third pixel, then the other two.
    /// </summary>
    public Vector256<int>[] Values { get; }
}
