namespace Lamella.Learning.Tests;

public sealed class SeekingBagTests
{
    private readonly SeekingBag bag = new();

    public SeekingBagTests() => TorchEngine.Load();

    [Fact]
    public void A_step_reads_only_the_tiles_that_it_would_draw_from_the_whole_bag()
    {
        var expected = new float[8];
        var read = new float[8];
        var draws = new TileDraws(new DrawSource("site", null).KeyOf(1, Purposes.StepTiles), 8);
        draws.Begin(3);
        draws.Copy([.. Enumerable.Range(0, bag.Count)], dimension: 1, expected);
        draws.Begin(3);
        Assert.True(draws.CanRead(bag));
        draws.Read(bag, read);
        Assert.Equal(expected, read);
        Assert.Equal(8, bag.RowsRead);
    }

    [Fact]
    public void A_whole_bag_is_cached_at_its_second_use()
    {
        using var cache = new BagCache(1);
        for (var use = 1; use <= 3; use++)
        {
            using var feed = new BagFeed([bag], cache, 1);
            feed.Next(default);
            Assert.Equal(use == 1 ? (0, 100) : (1, 200), (cache.Count, bag.RowsRead));
        }
    }

    [Fact]
    public void A_large_bag_is_never_cached()
    {
        using var cache = new BagCache(1024);
        var large = new SeekingBag { Count = 5_000_000 };

        Assert.Null(cache.Find(large, out _));
        Assert.Null(cache.Find(large, out _));
    }

    /// <summary>A bag whose rows contain their numbers.</summary>
    private sealed class SeekingBag : IBagSource
    {
        public int Count { get; init; } = 100;

        public int Dimension => 1;

        public bool CanSeek => true;

        public int RowsRead { get; private set; }

        public void Read(Span<float> destination) => ReadRows([.. Enumerable.Range(0, Count)], destination);

        public void ReadRows(ReadOnlySpan<int> rows, Span<float> destination)
        {
            RowsRead += rows.Length;
            for (var i = 0; i < rows.Length; i++)
                destination[i] = rows[i];
        }
    }
}
