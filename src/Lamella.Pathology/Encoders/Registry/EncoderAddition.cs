namespace Lamella.Pathology;

/// <summary>The result of adding an encoder.</summary>
/// <param name="WasThere">True if the encoder was already registered.</param>
internal sealed record EncoderAddition(RegisteredEncoder Encoder, bool WasThere)
{
    /// <summary>Gets the precisions that an encoder has gained which was already registered.</summary>
    internal ImmutableArray<EncoderPrecision> Gained { get; init; } = [];

    /// <summary>Gets whether an encoder that was already registered has now been found to have published weights.</summary>
    internal bool WasVerified { get; init; }
}
