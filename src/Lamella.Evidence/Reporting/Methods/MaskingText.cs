namespace Lamella.Evidence;

/// <summary>Describes secure aggregation for the methods of a paper.</summary>
internal static class MaskingText
{
    /// <param name="exceptions">Sentences about what left without masks.</param>
    public static IEnumerable<string> Describe(StudyProtocol protocol, params string[] exceptions)
    {
        if (protocol.Sites.Length == 1)
        {
            yield return "A single hospital has no partner for masks, so only noise protected its sums.";
            yield break;
        }

        var files = protocol.Setting.MaskedFiles;
        yield return $"Hospitals masked their {files} in pairs (ECDH on P-256, AES-256 in counter mode), so that only the sum over all of "
            + "them could be read.";
        foreach (var exception in exceptions)
            yield return exception;
        if (NoiseShares.EachAddsAll(protocol))
            yield return "With fewer than three hospitals, masks hide nothing from a partner, so each added the full noise.";
    }
}
