using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>A registered encoder in 8 bits, measured against float32 when it was added.</summary>
/// <param name="Sha256">SHA-256 of its files, calculated as for an encoder.</param>
/// <param name="Cosine">The lowest cosine between the features of both precisions, over test tiles.</param>
/// <param name="Difference">The largest difference between them, relative to the features' length.</param>
/// <param name="SpeedUp">How many times as fast it was on this machine.</param>
internal sealed record Int8Variant(string Sha256, double Cosine, double Difference, double SpeedUp)
{
    /// <summary>
    /// The lowest cosine for a new contract, and the one below which the features are lost, so that no contract may use them.
    /// </summary>
    public const double MinCosine = 0.99, LostCosine = 0.9;

    /// <summary>The lowest cosine for a new contract in fast8. It is lower, because each hospital also compares its own tiles.</summary>
    private const double MinFastCosine = 0.97;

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
                $"In 8 bits, this encoder loses its features: their cosine to those of float32 "
                + $"is {Cosine:F3}, and at least {cosine} is needed.",
                "Write the contract without --precision, and extract with that.");
    }

    /// <summary>Gets the lowest cosine for a new contract.</summary>
    internal static double GetMinCosine(EncoderPrecision precision) => precision == EncoderPrecision.Fast8 ? MinFastCosine : MinCosine;

    /// <summary>Gets a precision's name in options and file names.</summary>
    internal static string GetName(EncoderPrecision precision) => precision.ToString().ToLowerInvariant();

    internal static string GetModelName(EncoderPrecision precision) => GetName(precision) + ".onnx";

    internal static string GetWeightsName(EncoderPrecision precision) => GetName(precision) + ".bin";
}
