using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>A registered encoder in <see cref="EncoderPrecision.Int8"/>, measured against float32 when it was added.</summary>
/// <param name="Sha256">SHA-256 of its files, calculated as for an encoder.</param>
/// <param name="Cosine">The lowest cosine between the features of both precisions, over test tiles.</param>
/// <param name="Difference">The largest difference between them, relative to the features' length.</param>
/// <param name="SpeedUp">How many times as fast it was on this machine.</param>
public sealed record Int8Variant(string Sha256, double Cosine, double Difference, double SpeedUp)
{
    /// <summary>
    /// The lowest cosine for a new contract, and the one below which the features are lost, so that no contract may use them.
    /// </summary>
    public const double MinCosine = 0.99, LostCosine = 0.9;

    internal const string ModelName = "int8.onnx", WeightsName = "int8.bin";

    /// <summary>
    /// Gets by how much the features of two machines may differ. On another processor some values are rounded to the next of the 8-bit
    /// steps,
    /// so they differ as two precisions do, but never by more than at <see cref="MinCosine"/>.
    /// </summary>
    [JsonIgnore]
    public double Tolerance => 2 * Math.Min(Difference, Math.Sqrt(2 * (1 - MinCosine)));

    /// <summary>Checks that the features are near enough to those of float32.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.EncoderRefused"/>.</exception>
    public void Require(double cosine)
    {
        if (!(Cosine >= cosine))
            throw new LamellaException(ErrorCodes.EncoderRefused,
                $"In int8, this encoder loses its features: their cosine to those of float32 "
                + $"is {Cosine:F3}, and at least {cosine} is needed.",
                "Write the contract without --precision int8, and extract with that.");
    }
}
