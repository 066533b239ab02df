namespace Lamella.Testing;

/// <summary>Masks and adds values as the sites of one attempt do, with keys that follow from their names.</summary>
internal static class MaskedFiles
{
    public static readonly string Context = LedgerBuilder.CreateBlobName("round 1");

    public static SiteId[] Sites(int count) => [.. Enumerable.Range(0, count).Select(i => new SiteId($"site-{i:00}"))];

    public static byte[] SecretOf(SiteId site) => MaskKey.ToSecret(SHA256.HashData(Encoding.UTF8.GetBytes(site.Value)));

    public static string PublicKeyOf(SiteId site)
    {
        using var key = new MaskKey(SecretOf(site));
        return key.PublicKey;
    }

    public static List<byte[]> Mask(double[][] values, string? context = null)
    {
        var keys = Sites(values.Length).ToDictionary(s => s, PublicKeyOf);
        return [.. keys.Keys.Zip(values, (site, own) => Mask(site, keys, context ?? Context, own))];
    }

    /// <summary>Masks the values of one site.</summary>
    /// <param name="keys">The public keys of all sites in the sum.</param>
    public static byte[] Mask(SiteId site, IReadOnlyDictionary<SiteId, string> keys, string context, double[] values)
    {
        using var key = new MaskKey(SecretOf(site));
        using var file = new MemoryStream();
        using var writer = key.Agree(site, keys).Open(file, context, values.Length);
        foreach (var piece in values.Chunk(7001))
            writer.Write<double>(piece);
        return file.ToArray();
    }

    /// <summary>Opens the sum of masked files.</summary>
    public static MaskedSum Open(IEnumerable<byte[]> files) =>
        new([.. files.Select<byte[], Action<Span<byte>, long>>(
            file => (bytes, offset) => file.AsSpan((int)offset, bytes.Length).CopyTo(bytes))]);

    public static double[] Add(IEnumerable<byte[]> files, int count, long first = 0)
    {
        var sums = new double[count];
        Open(files).Read(sums, first);
        return sums;
    }
}
