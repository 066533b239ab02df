namespace Lamella.Pathology;

/// <summary>What the user says about an encoder that is added.</summary>
/// <param name="Scaling">How to scale pixels; null: as the model needs it, for an unknown ONNX file unchanged.</param>
/// <param name="Like">The published model that the file is; null: not compared.</param>
internal sealed record EncoderChoices(InputScaling? Scaling, KnownEncoder? Like)
{
    /// <summary>Gets the side of the input of a vision transformer from published weights, in pixels; null: as it is published.</summary>
    public int? InputSide { get; init; }

    /// <summary>Gets the precision that contracts need; null for all. With float32, it is not tried in 8 bits.</summary>
    internal EncoderPrecision? Precision { get; init; }
}
