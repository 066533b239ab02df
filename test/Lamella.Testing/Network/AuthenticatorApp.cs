using System.Buffers.Binary;

namespace Lamella.Testing;

/// <summary>Computes the codes of RFC 6238, as a phone does.</summary>
internal static class AuthenticatorApp
{
    /// <param name="key">The key in base 32, as a page shows it.</param>
    /// <param name="later">Steps of 30 seconds from now; a console accepts neighbouring ones.</param>
    public static string Code(string key, int later = 0)
    {
        var bits = string.Concat(key.Replace(" ", "").Select(c => $"{"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".IndexOf(c):B5}"));
        var step = new byte[8];
        BinaryPrimitives.WriteInt64BigEndian(step, (TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() / 30) + later);
        byte[] secret = [.. bits.Chunk(8).Select(b => Convert.ToByte(new string(b), 2))];
        var hash = CryptographicOperations.HmacData(HashAlgorithmName.SHA1, secret, step);
        return $"{(BinaryPrimitives.ReadInt32BigEndian(hash.AsSpan(hash[^1] & 15)) & int.MaxValue) % 1_000_000:D6}";
    }
}
