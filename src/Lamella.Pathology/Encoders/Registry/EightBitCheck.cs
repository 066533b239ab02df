using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>How a registered encoder did in 8 bits, measured against float32 when it was added.</summary>
/// <param name="Cosine">The lowest cosine between the features of both precisions, over test tiles.</param>
/// <param name="Difference">The largest difference between them, relative to the features' length.</param>
/// <param name="SpeedUp">How many times as fast it was on this machine.</param>
internal sealed record EightBitCheck(double Cosine, double Difference, double SpeedUp)
{
    /// <summary>The lowest cosine with which a new store is in 8 bits. Each hospital also compares its own tiles.</summary>
    public const double MinCosine = 0.97;

    /// <summary>The cosine below which the features are lost, so that no store may go on in 8 bits.</summary>
    public const double LostCosine = 0.9;

    /// <summary>The difference between two vectors of length 1 with a cosine of 0.99, which int8 had to keep.</summary>
    private static readonly double MaxDifference = Math.Sqrt(2 * (1 - 0.99));

    [JsonIgnore]
    public bool IsUsable => Cosine >= MinCosine;

    /// <summary>Gets by how much a contract's reference may differ from float32. A stored contract in int8 has one in 8 bits.</summary>
    public static double GetReferenceError(EncoderPrecision precision) => precision == EncoderPrecision.Int8 ? MaxDifference : 0;

    /// <summary>Gets by how much its features may differ from a contract's reference.</summary>
    public double GetTolerance(EncoderPrecision precision)
    {
        var own = Math.Min(Difference, MaxDifference);
        return own + Math.Max(own, GetReferenceError(precision));
    }

    /// <summary>Checks that 8 bits do not lose the features.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.EncoderRefused"/>.</exception>
    public void RequireFeatures()
    {
        if (!(Cosine >= LostCosine))
            throw new LamellaException(ErrorCodes.EncoderRefused,
                $"The store is in 8 bits, in which this encoder loses its features: their cosine to those of float32 is {Cosine:F3}, and "
                + $"at least {LostCosine} is needed.",
                "Extract into a new store, with another --out. It will not be in 8 bits.");
    }
}
