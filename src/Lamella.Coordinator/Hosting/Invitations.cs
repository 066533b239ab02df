namespace Lamella.Coordinator;

/// <summary>
/// Stores join codes, with only a hash of each secret. A code can be used once; the same key may repeat the request if the answer was lost.
/// </summary>
internal sealed class Invitations(string path, TimeProvider time)
{
    private readonly Lock gate = new();

    /// <summary>Adds an invitation; an older one for the same site becomes invalid.</summary>
    public void Add(SiteId site, ReadOnlySpan<byte> secret, TimeSpan life)
    {
        var made = new Entry(site.Value, Convert.ToHexStringLower(SHA256.HashData(secret)), time.GetUtcNow() + life, null);
        lock (gate)
            Write([.. Read().Where(i => i.Site != site.Value), made]);
    }

    /// <summary>
    /// Deletes a site's invitation, so that its code and whoever joined with it are rejected; returns whether there was one.
    /// </summary>
    public bool Drop(SiteId site)
    {
        lock (gate)
        {
            var all = Read();
            if (all.RemoveAll(i => i.Site == site.Value) == 0)
                return false;
            Write(all);
            return true;
        }
    }

    /// <param name="site">The joining site.</param>
    /// <param name="secret">The code's secret.</param>
    /// <exception cref="LamellaException">The code is invalid (<see cref="ErrorCodes.JoinRefused"/>).</exception>
    public void Use(string site, ReadOnlySpan<byte> secret, string publicKey)
    {
        var hash = SHA256.HashData(secret);
        lock (gate)
        {
            var all = Read();
            var found =
                all.Find(i => i.Site == site && CryptographicOperations.FixedTimeEquals(Convert.FromHexString(i.SecretSha256), hash))
                ?? throw Refused("it belongs to another coordinator or another site");
            if (found.UsedBy is not null && found.UsedBy != publicKey)
                throw Refused("it was already used with another key");
            if (time.GetUtcNow() > found.Expires)
                throw Refused("it has expired");
            if (found.UsedBy is null)
                Write([.. all.Select(i => i == found ? i with { UsedBy = publicKey } : i)]);
        }
    }

    /// <summary>Lists the sites that have used their last code, in site-id order, each with its key.</summary>
    public IReadOnlyList<(SiteId Site, string PublicKey)> Used()
    {
        lock (gate)
            return [.. Read().Where(i => i.UsedBy is not null).Select(i => (new SiteId(i.Site), i.UsedBy!)).OrderBy(i => i.Item1)];
    }

    /// <summary>Lists the sites with a valid, unused code, in site-id order.</summary>
    public IReadOnlyList<string> Open()
    {
        var now = time.GetUtcNow();
        lock (gate)
            return [.. Read().Where(i => i.UsedBy is null && now <= i.Expires).Select(i => i.Site).Order(StringComparer.Ordinal)];
    }

    private static LamellaException Refused(string why) => new(ErrorCodes.JoinRefused, $"Invalid join code: {why}.",
        new NextStep("Ask the coordinator's administrator for a new one", "coordinator invite", "FOLDER SITE"));

    private List<Entry> Read() => JsonFile.Read<List<Entry>>(path) ?? [];

    private void Write(List<Entry> all) => JsonFile.Replace(path, all);

    private sealed record Entry(string Site, string SecretSha256, DateTimeOffset Expires, string? UsedBy);
}
