namespace Lamella.Federation;

/// <summary>Says in words how the contract of some bags differs from the one that is wanted.</summary>
internal static class ContractDifference
{
    /// <summary>Gets a sentence for two different contracts, such as "They have tiles of 256 px instead of tiles of 224 px."</summary>
    public static string Describe(FeatureContract found, FeatureContract wanted)
    {
        // With another encoder, no other setting matters.
        if (found.EncoderSha256 != wanted.EncoderSha256)
            return $"They were made with {NameEncoder(found)} instead of {NameEncoder(wanted)}.";

        var own = ListSettings(found);
        var others = ListSettings(wanted);
        var extra = string.Join(" and ", own.Except(others));
        var lacking = string.Join(" and ", others.Except(own));
        if (extra.Length == 0)
            return $"They lack {lacking}.";
        return lacking.Length == 0 ? $"They also have {extra}." : $"They have {extra} instead of {lacking}.";
    }

    /// <summary>Lists the settings of a contract besides its encoder.</summary>
    public static string DescribeSettings(FeatureContract contract) => string.Join(", ", ListSettings(contract));

    private static string NameEncoder(FeatureContract contract)
    {
        if (contract.EncoderSha256 == StudyExtraction.BuiltInId)
            return "the built-in encoder";
        var isHash = contract.EncoderSha256.All(char.IsAsciiHexDigit);
        return $"the encoder {(isHash ? Readable.Hash(contract.EncoderSha256) : contract.EncoderSha256)}";
    }

    private static List<string> ListSettings(FeatureContract contract) =>
    [
        contract.MicronsPerPixel > 0 ? $"{contract.MicronsPerPixel} um/px" : "an unknown resolution",
        contract.TileSize > 0 ? $"tiles of {contract.TileSize} px" : "tiles of unknown size",
        $"{contract.Dimension} features",
        .. contract.Preprocessing.Split(", ").SelectMany(Translate),
    ];

    /// <summary>Words a part of <see cref="ContractWords.DescribePreprocessing"/>.</summary>
    private static string[] Translate(string part) => part.Split(' ') switch
    {
        ["at", "most", "0", .., var seed] => ["all tiles of a slide", $"the seed {seed}"],
        ["at", "most", var tiles, "spread", _, var seed] => [$"up to {tiles} evenly spread tiles a slide", $"the seed {seed}"],
        ["at", "most", var tiles, "first-look", _, var seed] => [$"a first look at up to {tiles} tiles a slide", $"the seed {seed}"],
        ["at", "most", var tiles, _, var seed] => [$"up to {tiles} random tiles a slide", $"the seed {seed}"],
        ["tissue", var rule, var share] => [$"the tissue rule '{rule}'", $"a minimum tissue share of {share}"],
        ["inside", "outlines", .. var classes] => [$"a limit to outlines of {string.Join(' ', classes)}"],
        ["outside", "outlines", .. var classes] => [$"the exclusion of outlines of {string.Join(' ', classes)}"],
        ["macenko", ..] => [$"stains normalised to the target {Readable.Hash(ProtocolEncoding.HashText(part))}"],
        ["unknown"] => ["an unknown preprocessing"],
        [var word] when ContractWords.Precisions.Contains(word) => [$"the precision {word}"],
        _ => [$"the setting '{part}'"],
    };
}
