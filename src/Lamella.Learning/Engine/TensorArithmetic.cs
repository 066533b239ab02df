using TorchSharp;

namespace Lamella.Learning;

/// <summary>
/// Adds, subtracts and scales tensors. TorchSharp's operators pass the engine a scalar that the garbage collector may free while it is in
/// use, which crashes or gives wrong sums. Here the scalar outlives the call.
/// </summary>
internal static class TensorArithmetic
{
    private static readonly Scalar One = 1.ToScalar();
    private static readonly Scalar MinusOne = (-1).ToScalar();

    /// <summary>Computes a + b.</summary>
    public static Tensor Plus(this Tensor a, Tensor b) => a.add(b, One);

    /// <summary>Computes a - b.</summary>
    public static Tensor Minus(this Tensor a, Tensor b) => a.add(b, MinusOne);

    /// <summary>Adds values to some rows of a tensor, in place.</summary>
    public static void AddToRows(this Tensor a, Tensor rows, Tensor values) => a.index_add_(0, rows, values, One);

    /// <summary>Computes factor * a.</summary>
    public static Tensor Times(this Tensor a, double factor)
    {
        using var scalar = factor.ToScalar();
        return a.mul(scalar);
    }

    /// <summary>Keeps positive values, and multiplies negative ones by a slope.</summary>
    public static Tensor LeakyRelu(this Tensor a, double slope)
    {
        using var scalar = slope.ToScalar();
        return a.leaky_relu(scalar);
    }
}
