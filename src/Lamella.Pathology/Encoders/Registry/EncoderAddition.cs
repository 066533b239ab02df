namespace Lamella.Pathology;

/// <summary>The result of adding an encoder.</summary>
/// <param name="WasThere">True if the encoder was already registered.</param>
internal sealed record EncoderAddition(RegisteredEncoder Encoder, bool WasThere)
{
    /// <summary>Gets whether an encoder that was already registered has now been tried in 8 bits.</summary>
    internal bool GainedEightBits { get; init; }

    /// <summary>Gets whether an encoder that was already registered has now been found to have published weights.</summary>
    internal bool WasVerified { get; init; }

    /// <summary>Gets whether an encoder that was already registered now has its <see cref="EarlierEncoder"/>.</summary>
    internal bool GainedEarlier { get; init; }
}
