namespace Lamella.Learning;

/// <summary>Computes y = max(x, leak x), in place.</summary>
internal sealed class DirectRelu(float leak) : IDirectLayer
{
    private Matrix output;

    public Matrix Forward(Matrix x, ForwardPass pass)
    {
        output = x;
        Elementwise.ScaleUnlessPositive(x.Values, x.Values, leak);
        return x;
    }

    public Matrix Backward(Matrix outputGradient)
    {
        Elementwise.ScaleUnlessPositive(outputGradient.Values, output.Values, leak);
        return outputGradient;
    }
}
