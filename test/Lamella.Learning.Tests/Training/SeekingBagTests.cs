using TorchSharp;

namespace Lamella.Learning.Tests;

public sealed class SeekingBagTests
{
    private readonly SeekingBag bag = new();

    public SeekingBagTests() => TorchEngine.Load();

    [Fact]
    public void A_step_reads_only_the_tiles_that_it_would_draw_from_the_whole_bag()
    {
        using var scope = torch.NewDisposeScope();
        var draws = new TileDraws(new DrawSource("site", null).KeyOf(1, Purposes.StepTiles), 8);
        draws.Begin(3);
        var expected = draws.Draw(torch.tensor(Enumerable.Range(0, bag.Count).Select(i => (float)i).ToArray()));
        draws.Begin(3);
        Assert.True(draws.CanRead(bag));
        Assert.Equal(TensorMemory.Floats(expected).ToArray(), TensorMemory.Floats(draws.Read(bag)).ToArray());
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

    /// <summary>A bag whose rows contain their numbers.</summary>
    private sealed class SeekingBag : IBagSource
    {
        public int Count => 100;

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
