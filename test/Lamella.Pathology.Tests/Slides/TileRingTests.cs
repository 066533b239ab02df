namespace Lamella.Pathology.Tests;

public sealed class TileRingTests
{
    /// <summary>So large that the ring keeps at most 16 tiles.</summary>
    private const int Side = 1280;

    private const int Damaged = 7;

    [Fact]
    public void Threads_that_take_each_others_slots_get_their_own_tiles()
    {
        using var ring = new TileRing(Side, Side, Decode);

        Parallel.For(0, 20_000, new ParallelOptions { MaxDegreeOfParallelism = 8 }, turn =>
        {
            var tile = turn * 17 % 41;
            var pixel = new byte[4];
            Assert.Equal(tile != Damaged, ring.TryCopy(tile, 0, 0, 1, 1, pixel));
            Assert.Equal(tile == Damaged ? 0 : tile, pixel[0]);
        });
    }

    [Fact]
    public void A_kept_tile_is_decoded_once_and_a_damaged_one_leaves_no_pixels()
    {
        var decoded = new List<long>();
        using var ring = new TileRing(Side, Side, (tile, image) =>
        {
            decoded.Add(tile);
            return Decode(tile, image);
        });

        var results = new[] { 1, Damaged, 1, Damaged }.Select(tile => ring.TryCopy(tile, 0, 0, 1, 1, new byte[4])).ToList();

        Assert.Equal([true, false, true, false], results);
        Assert.Equal([1, Damaged, Damaged], decoded);
    }

    private static bool Decode(long tile, RgbImage image)
    {
        image.Pixels.AsSpan(0, 3).Fill((byte)tile);
        return tile != Damaged;
    }
}
