namespace Lamella.Learning;

/// <summary>A layer of a <see cref="DirectNetwork"/>. It may overwrite the matrices that it receives.</summary>
internal interface IDirectLayer
{
    /// <summary>Computes the output, and keeps what <see cref="Backward"/> needs.</summary>
    Matrix Forward(Matrix x, ForwardPass pass);

    /// <summary>Adds to the gradients of the layer's parameters, and returns the gradient of its last input.</summary>
    Matrix Backward(Matrix outputGradient);
}
