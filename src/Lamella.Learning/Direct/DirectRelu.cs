namespace Lamella.Learning;

/// <summary>Computes y = max(x, 0), in place.</summary>
internal sealed class DirectRelu : IDirectLayer
{
    private Matrix output;

    public Matrix Forward(Matrix x, ForwardPass pass)
    {
        output = x;
        Elementwise.KeepWherePositive(x.Values, x.Values);
        return x;
    }

    public Matrix Backward(Matrix outputGradient)
    {
        Elementwise.KeepWherePositive(outputGradient.Values, output.Values);
        return outputGradient;
    }
}
