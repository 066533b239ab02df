namespace Lamella.Federation;

/// <summary>Lists the signature schemes.</summary>
internal static class SignatureSchemes
{
    /// <summary>Gets a scheme by name; null if it is unknown.</summary>
    public static ISignatureScheme? Find(string name) => name switch
    {
        EcdsaP256.SchemeName => EcdsaP256.Scheme,
        SimulatedSignatures.SchemeName => SimulatedSignatures.Scheme,
        _ => null,
    };
}
