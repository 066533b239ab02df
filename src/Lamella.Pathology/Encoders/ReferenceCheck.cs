namespace Lamella.Pathology;

/// <summary>
/// Checks that two hospitals' encoders give the same features for the same tile. Besides the weights, this covers scaling, order of
/// channels, runtime and device.
/// </summary>
internal static class ReferenceCheck
{
    /// <summary>
    /// Maximum relative difference, 1e-3. Runtimes differ by about 3e-7 because of rounding; another scaling or order of channels changes
    /// features far more.
    /// </summary>
    public const double DefaultTolerance = 1e-3;

    /// <summary>Encodes <see cref="ReferenceTile"/> at the encoder's own size.</summary>
    /// <returns>d numbers.</returns>
    public static float[] Features(ITileEncoder encoder)
    {
        var features = new float[encoder.Dimension];
        encoder.Encode(ReferenceTile.Pixels(encoder.InputSize), features);
        return features;
    }

    /// <summary>
    /// Calculates the length (L2) of the difference relative to the expected features; 0 if both are zero, not finite if either is not.
    /// </summary>
    public static double Distance(IReadOnlyList<float> actual, IReadOnlyList<float> expected)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(actual.Count, expected.Count);
        double difference = 0, length = 0;
        for (var i = 0; i < actual.Count; i++)
        {
            difference += ((double)actual[i] - expected[i]) * ((double)actual[i] - expected[i]);
            length += (double)expected[i] * expected[i];
        }

        return difference == 0 ? 0 : Math.Sqrt(difference / length);
    }

    /// <summary>Checks that the encoder's features of the reference tile match the expected ones.</summary>
    /// <param name="expected">d numbers from <see cref="Features"/> at another site.</param>
    /// <param name="tolerance">Maximum relative difference, see <see cref="DefaultTolerance"/>.</param>
    /// <exception cref="LamellaException">The features or their number differ (<see cref="ErrorCodes.ReferenceDiffers"/>).</exception>
    public static void Require(ITileEncoder encoder, IReadOnlyList<float> expected, double tolerance = DefaultTolerance)
    {
        if (expected.Count != encoder.Dimension)
            throw Differs($"returns {encoder.Dimension} features for the reference tile instead of {expected.Count}");
        var distance = Distance(Features(encoder), expected);
        if (!(distance <= tolerance))
            throw Differs($"returns different features for the reference tile (relative difference {distance:G3}, maximum {tolerance:G3})");

        LamellaException Differs(string how) => new(
            ErrorCodes.ReferenceDiffers,
            $"The encoder {encoder.Contract.EncoderSha256} {how}.",
            "Compare --scaling, order of channels, tile size and encoder file with the site that created the contract.");
    }
}
