namespace Lamella.Pathology;

/// <summary>The result of adding an encoder.</summary>
/// <param name="WasThere">True if the encoder was already registered.</param>
public sealed record EncoderAddition(RegisteredEncoder Encoder, bool WasThere)
{
    /// <summary>Gets whether an encoder that was already registered has gained its variant in fast8.</summary>
    internal bool WasCompleted { get; init; }

    /// <summary>Gets whether an encoder that was already registered has now been found to have published weights.</summary>
    internal bool WasVerified { get; init; }
}
