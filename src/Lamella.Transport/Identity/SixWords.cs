namespace Lamella.Transport;

/// <summary>
/// A fingerprint that two people can compare by telephone: the first 96 bits of a SHA-256 as six words of five letters (proquints:
/// Wilkerson 2009, arXiv:0901.4016).
/// </summary>
internal static class SixWords
{
    private const string Consonants = "bdfghjklmnprstvz", Vowels = "aiou";
    private const int Words = 6;

    /// <summary>Gets the words for a site's key in a federation.</summary>
    /// <param name="publicKey">The site's public key, SubjectPublicKeyInfo.</param>
    /// <param name="authority">The authority's certificate, DER.</param>
    public static string Of(ReadOnlySpan<byte> publicKey, ReadOnlySpan<byte> authority) =>
        Spell(SHA256.HashData([.. SHA256.HashData(publicKey), .. SHA256.HashData(authority)]), Words);

    /// <summary>Spells the start of a hash as words of 16 bits each, separated by spaces.</summary>
    public static string Spell(byte[] hash, int wordCount) =>
        string.Join(' ', Enumerable.Range(0, wordCount).Select(i => Word((hash[2 * i] << 8) | hash[(2 * i) + 1])));

    private static string Word(int bits) => new(
        [Consonants[(bits >> 12) & 15], Vowels[(bits >> 10) & 3], Consonants[(bits >> 6) & 15], Vowels[(bits >> 4) & 3],
            Consonants[bits & 15]]);
}
