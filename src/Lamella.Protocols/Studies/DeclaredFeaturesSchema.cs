namespace Lamella.Protocols;

/// <summary>Reads the key with which a protocol or a question describes another program's features. A map has the same line.</summary>
internal static class DeclaredFeaturesSchema
{
    public static Field Key { get; } = new("declaredContract", MapSchema.ContractSchema(),
        "How another program has made the features. Every hospital's map must have the same line.");

    /// <returns>Null if the key is missing or has a fault.</returns>
    public static DeclaredFeatures? Read(DocumentNode? node, string path, FaultList faults)
    {
        if (node is null || faults.Touches(path))
            return null;

        var declared = ProtocolEncoding.Decode<DeclaredFeatures>(Key.Schema.Json(node)!);
        if (declared.IsValid)
            return declared;

        faults.Add(node, path, "The encoder is not named, or a text is too long.",
            $"Allowed: the encoder's name, and texts of one line with up to {DeclaredFeatures.MaxTextLength} characters.");
        return null;
    }
}
