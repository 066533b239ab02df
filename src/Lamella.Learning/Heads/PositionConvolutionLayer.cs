namespace Lamella.Learning;

/// <summary>Pyramid position encoding of Shao et al. 2021 (PPEG), without the rows that fill up the square.</summary>
/// <param name="convolutions">Weight [k, 1, s, s] and bias [k] for s = 7, 5, 3.</param>
/// <param name="hasToken">Whether the first row is a class token, which is not part of the square.</param>
internal sealed class PositionConvolutionLayer((Tensor Weight, Tensor Bias)[] convolutions, bool hasToken) : ILayer
{
    public Tensor Forward(Tensor x, ForwardPass pass)
    {
        var tiles = hasToken ? x.narrow(0, 1, x.shape[0] - 1) : x;
        long count = tiles.shape[0], side = (long)Math.Ceiling(Math.Sqrt(count));
        var missing = side * side - count;
        var filled = missing == 0 ? tiles : cat([tiles, tiles.narrow(0, 0, missing)], 0);

        // The sum of several convolutions is one convolution with the sum of their kernels.
        var (kernels, biases) = convolutions[0];
        foreach (var (weight, bias) in convolutions.Skip(1))
        {
            var margin = (kernels.shape[2] - weight.shape[2]) / 2;
            (kernels, biases) = (kernels.Plus(nn.functional.pad(weight, [margin, margin, margin, margin])), biases.Plus(bias));
        }

        var output = tiles.Plus(RowImage.ToRows(RowImage.Convolve(RowImage.FromRows(filled, side), kernels, biases)).narrow(0, 0, count));
        return hasToken ? cat([x.narrow(0, 0, 1), output], 0) : output;
    }
}
