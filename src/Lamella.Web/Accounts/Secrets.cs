namespace Lamella.Web;

/// <summary>Creates the secrets of links and tokens. Only their hashes are stored.</summary>
internal static class Secrets
{
    public static string Create() => RandomNumberGenerator.GetHexString(64, lowercase: true);

    public static string HashOf(string secret) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));
}
