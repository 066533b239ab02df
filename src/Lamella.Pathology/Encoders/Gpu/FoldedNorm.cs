using System.Numerics.Tensors;

namespace Lamella.Pathology;

/// <summary>
/// Moves a layer normalisation's factors and shifts into the weights of the layers that follow it, together with their biases. Adding a
/// bias would otherwise cost a pass over all tokens.
/// </summary>
/// <remarks>
/// A normalised token z sums to zero, so one channel s is spare: z[s] = -(sum of the others). The normalisation writes 1 into it. Then
/// (factors * z + shifts) W + bias = z' W', where the row i of W' is factors[i] W[i] - factors[s] W[s], and the row s is shifts W + bias.
/// </remarks>
internal sealed class FoldedNorm(StoredNorm norm)
{
    /// <summary>The channel with the smallest factor adds the least rounding error to the others.</summary>
    private readonly int spare = TensorPrimitives.IndexOfMinMagnitude<float>(norm.Factors);

    /// <summary>Gets the normalisation that gives z'.</summary>
    public StoredNorm Rest
    {
        get
        {
            var factors = Array.ConvertAll(norm.Factors, _ => 1f);
            var shifts = new float[factors.Length];
            factors[spare] = 0;
            shifts[spare] = 1;
            return new StoredNorm(factors, shifts, norm.Epsilon);
        }
    }

    /// <summary>Turns a layer's weights W [inputs, outputs] into W'.</summary>
    public void Fold(Span<float> weights, float[] bias)
    {
        var outputs = bias.Length;
        var spareRow = weights.Slice(spare * outputs, outputs);
        var ofSpare = new float[outputs];
        TensorPrimitives.Multiply(spareRow, -norm.Factors[spare], ofSpare);

        float[] constant = [.. bias];
        for (var input = 0; input < norm.Factors.Length; input++)
        {
            var row = weights.Slice(input * outputs, outputs);
            TensorPrimitives.MultiplyAdd(row, norm.Shifts[input], constant, constant);
            TensorPrimitives.MultiplyAdd(row, norm.Factors[input], ofSpare, row);
        }

        constant.CopyTo(spareRow);
    }
}
