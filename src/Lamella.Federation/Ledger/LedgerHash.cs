namespace Lamella.Federation;

/// <summary>
/// Computes the two hashes of an entry, SHA-256 over text so that other verifiers need only a hash function: <c>content =
/// SHA256("lamella-content-1\n" signer "\n" body)</c> and <c>hash = SHA256("lamella-entry-1\n" index "\n" previous "\n" time "\n"
/// content)</c>, numbers in decimal, hashes in lower-case hex.
/// </summary>
internal static class LedgerHash
{
    /// <summary>Gets the hash before the first entry.</summary>
    public static string Zero { get; } = new('0', 64);

    /// <summary>Gets the hash of signer and body, which a site signs.</summary>
    public static string OfContent(Signer signer, ReadOnlySpan<byte> body)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes($"lamella-content-1\n{signer}\n"));
        hash.AppendData(body);
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        hash.GetHashAndReset(digest);
        return Convert.ToHexStringLower(digest);
    }

    /// <summary>Gets the chain hash, which the coordinator signs.</summary>
    public static string OfEntry(long index, string previous, long time, string content)
    {
        var text = string.Create(CultureInfo.InvariantCulture, $"lamella-entry-1\n{index}\n{previous}\n{time}\n{content}");
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes(text), digest);
        return Convert.ToHexStringLower(digest);
    }
}
