namespace Lamella.Federation.Tests;

public sealed class OwnModelCipherTests
{
    private static readonly byte[] North = [.. Enumerable.Repeat<byte>(1, 32)], South = [.. Enumerable.Repeat<byte>(2, 32)];
    private static readonly byte[] Model = [.. Enumerable.Range(0, 400).Select(place => (byte)place)];

    private static readonly ImmutableArray<ModelRecipient> Recipients =
        [new(new SiteId("north"), OwnModelCipher.GetReceivingKey(North)), new(new SiteId("south"), OwnModelCipher.GetReceivingKey(South))];

    private readonly byte[] file = OwnModelCipher.Encrypt(Model, Recipients, [.. Enumerable.Range(7, 64).Select(place => (byte)place)]);

    [Fact]
    public void Each_recipient_reads_the_model()
    {
        Assert.Equal(OwnModelCipher.GetLength(Model.Length, recipients: 2), file.Length);
        Assert.Equal(Model, OwnModelCipher.Decrypt(file, Recipients, North));
        Assert.Equal(Model, OwnModelCipher.Decrypt(file, Recipients, South));
    }

    [Fact]
    public void A_coordinator_cannot_read_it_even_by_naming_its_own_key_as_a_recipient()
    {
        var coordinator = new byte[32];
        var forged = Recipients.SetItem(0, Recipients[0] with { Key = OwnModelCipher.GetReceivingKey(coordinator) });

        Assert.Null(OwnModelCipher.Decrypt(file, Recipients, coordinator));
        Assert.Null(OwnModelCipher.Decrypt(file, forged, coordinator));
        Assert.All(Model.Chunk(8), part => Assert.True(file.AsSpan().IndexOf(part) < 0));
    }

    [Theory]
    [InlineData(40)]
    [InlineData(100)]
    [InlineData(300)]
    public void A_changed_file_gives_no_model(int place)
    {
        file[place] ^= 1;

        Assert.Null(OwnModelCipher.Decrypt(file, Recipients, North));
    }
}
