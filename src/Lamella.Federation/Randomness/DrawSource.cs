namespace Lamella.Federation;

/// <summary>
/// A source of random draws. Under a secret nobody else can compute which patients are in a training set or a batch. Without one, anybody
/// who knows name and seed can repeat the draws: in simulations, and in studies that a site started before it had secrets.
/// </summary>
internal sealed class DrawSource
{
    /// <summary>Length of a secret in bytes: an AES key of 256 bits.</summary>
    public const int SecretBytes = 32;

    private readonly string name;
    private readonly byte[]? secret;

    /// <param name="name">The site, or the arm of a study.</param>
    /// <param name="secret">The site's secret for the study; null: the public generator draws.</param>
    public DrawSource(string name, byte[]? secret = null)
    {
        if (secret is not null && secret.Length != SecretBytes)
            throw new ArgumentException($"A secret needs {SecretBytes} bytes, not {secret.Length}.", nameof(secret));
        (this.name, this.secret) = (name, secret);
    }

    /// <summary>Gets the public draws of a name.</summary>
    public static implicit operator DrawSource(string name) => new(name);

    /// <summary>Gets the public draws of a site.</summary>
    public static implicit operator DrawSource(SiteId site) => new(site.Value);

    /// <summary>Gets a source with the same secret under another name.</summary>
    public DrawSource Named(string other) => new(other, secret);

    /// <summary>Gets a source with the same secret for a part of this one's work.</summary>
    internal DrawSource Below(string part) => new($"{name}:{part}", secret);

    /// <summary>Gets the key of a purpose; see <see cref="Purposes"/>.</summary>
    public DrawKey KeyOf(ulong seed, string purpose)
    {
        if (secret is null)
            return new DrawKey(RandomStream.KeyOf(seed, name, purpose));
        var cipher = Aes.Create();
        cipher.Key = HMACSHA256.HashData(secret, Encoding.UTF8.GetBytes($"lamella-draws-1\n{seed}\n{name}\n{purpose}"));
        return new DrawKey(cipher);
    }

    /// <summary>Gets the seed of a site's bootstrap intervals; it is secret with the draws, as each interval is an equation.</summary>
    public ulong GetBootstrapSeed(ulong seed) => secret is null ? seed : Open(seed, Purposes.Bootstrap).NextUInt64();

    /// <summary>Opens the stream of a purpose and step at its start.</summary>
    public RandomStream Open(ulong seed, string purpose, ulong step = 0) => KeyOf(seed, purpose).Open(step);
}
