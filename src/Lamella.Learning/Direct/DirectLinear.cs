namespace Lamella.Learning;

/// <summary>Computes y = x W' + b.</summary>
/// <param name="bias">Null for none.</param>
internal sealed class DirectLinear(DirectParameter weight, DirectParameter? bias, MatrixPool pool) : IDirectLayer
{
    private Matrix input;
    private Matrix? turned;

    /// <summary>Gets W [outputs, inputs].</summary>
    public Matrix Weight => weight.Value;

    public Matrix Forward(Matrix x, ForwardPass pass)
    {
        input = x;
        if (bias is null)
            return pool.Multiply(x, Weight.Transpose());

        var output = pool.Take(x.Rows, Weight.Rows);
        Elementwise.FillRows(output.Values, bias.Value.Values);
        Blas.Multiply(x, TransposeWeight(x), output, kept: 1);
        return output;
    }

    public Matrix Backward(Matrix outputGradient)
    {
        AddParameterGradients(outputGradient);
        return pool.Multiply(outputGradient, Weight);
    }

    /// <summary>Adds dy' x to the gradient of W, and the rows of dy to that of b.</summary>
    public void AddParameterGradients(Matrix outputGradient)
    {
        // Adding inside the product would round differently, unless each of its sums has one term.
        if (input.Rows == 1)
            Elementwise.AddOuterProduct(weight.Gradient.Values, outputGradient.Values, input.Values);
        else
            Elementwise.Add(weight.Gradient.Values, pool.Multiply(outputGradient.Transpose(), input).Values);
        if (bias is not null)
            Elementwise.Add(bias.Gradient.Values, SumRows(outputGradient));
    }

    /// <inheritdoc cref="DirectNetwork.ForgetWeights"/>
    public void ForgetWeight()
    {
        turned?.Stored.Dispose();
        turned = null;
    }

    private Matrix TransposeWeight(Matrix x)
    {
        if (!TurnedProduct.IsAllowed(x, Weight))
            return Weight.Transpose();

        // All bags of a step use one copy.
        if (turned is null)
        {
            turned = Weight.CopyTurned();
            turned.Value.Stored.DetachFromDisposeScope();
        }

        return turned.Value;
    }

    private static Span<float> SumRows(Matrix matrix)
    {
        if (matrix.Rows == 1)
            return matrix.Values;
        return TensorMemory.Floats(matrix.Stored.sum(0, keepdim: true));
    }
}
