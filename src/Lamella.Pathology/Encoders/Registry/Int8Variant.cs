namespace Lamella.Pathology;

/// <summary>A registered encoder in <see cref="EncoderPrecision.Int8"/>, measured against float32 when it was added.</summary>
/// <param name="Sha256">SHA-256 of its files, calculated as for an encoder.</param>
/// <param name="Cosine">The lowest cosine between the features of both precisions, over test tiles.</param>
/// <param name="Difference">The largest difference between them, relative to the features' length.</param>
/// <param name="SpeedUp">How many times as fast it was on this machine.</param>
public sealed record Int8Variant(string Sha256, double Cosine, double Difference, double SpeedUp)
{
    internal const string ModelName = "int8.onnx", WeightsName = "int8.bin";
}
