namespace Lamella.Faults.Tests;

public class MaskKeyTests
{
    [Fact]
    public void A_public_key_is_valid_only_with_exactly_its_own_bytes()
    {
        using var key = new MaskKey(MaskKey.ToSecret(SHA256.HashData("key"u8)));
        var bytes = Convert.FromBase64String(key.PublicKey);
        Assert.True(MaskKey.IsPublicKey(key.PublicKey));
        Assert.All(Enumerable.Range(0, bytes.Length), place => Assert.False(
            MaskKey.IsPublicKey(Convert.ToBase64String([.. bytes.Select((b, i) => i == place ? (byte)(b ^ 1) : b)]))));
        Assert.All(["", "?", key.PublicKey + " ", Convert.ToBase64String([.. bytes, 0]), Convert.ToBase64String(bytes[..^1])],
            text => Assert.False(MaskKey.IsPublicKey(text)));
    }
}
