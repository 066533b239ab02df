namespace Lamella.Federation;

/// <summary>
/// Says how another program has made the features of a study. Its files prove nothing, so every hospital declares the same in its map.
/// </summary>
/// <remarks>The values are those of a <see cref="FeatureContract"/>.</remarks>
internal sealed record DeclaredFeatures(string EncoderSha256, double MicronsPerPixel, int TileSize, string Preprocessing, int Dimension)
{
    /// <summary>The limit that keeps an answer short enough for one statement.</summary>
    public const int MaxTextLength = 200;

    internal string ContractSha256 => ToFeatureContract().Hash();

    /// <summary>Gets whether it names an encoder, in texts that can be shown on one line.</summary>
    internal bool IsValid => IsShortLine(EncoderSha256) && IsShortLine(Preprocessing) && ToFeatureContract().NamesEncoder;

    /// <returns>Null unless the contract is <see cref="IsValid">valid</see>.</returns>
    public static DeclaredFeatures? Of(FeatureContract? made)
    {
        if (made is null)
            return null;

        var declared = new DeclaredFeatures(made.EncoderSha256, made.MicronsPerPixel, made.TileSize, made.Preprocessing, made.Dimension);
        return declared.IsValid ? declared : null;
    }

    public FeatureContract ToFeatureContract() => new()
    {
        EncoderSha256 = EncoderSha256,
        MicronsPerPixel = MicronsPerPixel,
        TileSize = TileSize,
        Preprocessing = Preprocessing,
        Dimension = Dimension,
        Declared = true,
    };

    public string Describe() => $"{EncoderSha256} ({ContractDifference.DescribeSettings(ToFeatureContract())})";

    private static bool IsShortLine(string? text) => text is { Length: <= MaxTextLength } && !text.Any(char.IsControl);
}
