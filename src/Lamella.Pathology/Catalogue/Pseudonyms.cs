namespace Lamella.Pathology;

/// <summary>
/// Creates pseudonyms for slides and patients: HMAC-SHA-256, cut to 80 bits, with a key that never leaves the hospital. Without the key,
/// nobody can reverse or guess them. The same key always gives the same pseudonyms.
/// </summary>
/// <remarks>
/// A slide's pseudonym follows from its content, so a renamed file keeps its bag, and a copy is found. Large files are only
/// sampled, because a full hash takes hours on a share. With one key for all hospitals, any of them could try names.
/// </remarks>
internal sealed class Pseudonyms
{
    private const int KeyBytes = 32, NameBytes = 10;
    private readonly byte[] key;

    private Pseudonyms(byte[] key) => this.key = key;

    /// <summary>Reads the key, or creates it in a file that only its owner can read.</summary>
    /// <exception cref="LamellaException">The file is not a valid key.</exception>
    public static Pseudonyms Open(string path)
    {
        if (!File.Exists(path))
            DurableFile.Replace(path, stream => stream.Write(RandomNumberGenerator.GetBytes(KeyBytes)));
        var key = File.ReadAllBytes(path);
        return key.Length == KeyBytes ? new Pseudonyms(key) : throw new LamellaException(
            ErrorCodes.StoreUnusable, $"Invalid pseudonym key '{path}': {key.Length} "
                + $"bytes instead of {KeyBytes}.", "Restore it from a backup. With a new key, all slides and patients "
                + "would get new pseudonyms.");
    }

    /// <param name="contentDigest">Hash of its content, so that a renamed file keeps its pseudonym.</param>
    public string OfSlide(string contentDigest) => "s-" + Name("slide", contentDigest);

    public string OfPatient(string patient) => "p-" + Name("patient", patient);

    private string Name(string kind, string value) =>
        Convert.ToHexStringLower(
            HMACSHA256.HashData(key, Encoding.UTF8.GetBytes($"lamella-pseudonym-1\n{kind}\n{value}")).AsSpan(0, NameBytes));
}
