namespace Lamella.Pathology;

/// <summary>
/// Spreads a few large channels over their neighbours, so that rounding to 8 bits does not erase the small ones. Each group of n channels
/// is multiplied by M, a Hadamard matrix whose rows have fixed signs. Since M M' = n I, x w' equals (x M) (w M / n)'.
/// </summary>
/// <param name="channels">The number of a layer's inputs.</param>
internal sealed class ChannelSpread(int channels)
{
    private const int MaxGroup = 32;

    /// <summary>Bits without a pattern, one for each row. Without signs, a group of equal values would end up in one channel.</summary>
    private const uint Signs = 0x9E3779B9;

    /// <summary>Gets n: the largest power of two that divides the channels, up to 32.</summary>
    public int Group { get; } = Math.Min(MaxGroup, channels & -channels);

    /// <summary>Creates M, row by row.</summary>
    public float[] CreateMatrix()
    {
        var matrix = new float[Group * Group];
        for (var row = 0; row < Group; row++)
            matrix[(row * Group) + row] = 1;
        Multiply(matrix, factor: 1);
        return matrix;
    }

    /// <summary>Changes a layer's weights, [outputs, channels], to take spread inputs.</summary>
    public void AdaptWeights(Span<float> weight) => Multiply(weight, 1f / Group);

    private void Multiply(Span<float> values, float factor)
    {
        for (var start = 0; start < values.Length; start += Group)
        {
            var group = values.Slice(start, Group);
            for (var i = 0; i < Group; i++)
                group[i] *= ((Signs >> i) & 1) == 0 ? factor : -factor;
            Transform(group);
        }
    }

    /// <summary>Applies the fast Walsh-Hadamard transform. Its sums have a fixed order, so every processor gets the same bytes.</summary>
    private static void Transform(Span<float> group)
    {
        for (var distance = 1; distance < group.Length; distance *= 2)
        {
            for (var i = 0; i < group.Length; i++)
            {
                if ((i & distance) != 0)
                    continue;
                var difference = group[i] - group[i + distance];
                group[i] += group[i + distance];
                group[i + distance] = difference;
            }
        }
    }
}
