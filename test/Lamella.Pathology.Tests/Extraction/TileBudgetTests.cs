namespace Lamella.Pathology.Tests;

public sealed class TileBudgetTests
{
    private static readonly TileGrid Square =
        new(1, 1, [.. Enumerable.Range(0, 100 * 100).Select(i => new GridTile(i % 100, i / 100, Tissue: 1, Cut: 1))]);

    private static readonly ExtractionContract Overnight = ExtractionContract.Usual.WithBudget(TileBudget.Overnight);

    [Fact]
    public void Spread_tiles_leave_no_large_gap_where_random_ones_do()
    {
        var random = Overnight with { Sampling = TileSampling.Random };

        Assert.Equal(0, CountGaps(Square.Draw(Overnight, "slide"), side: 7));
        Assert.InRange(CountGaps(Square.Draw(random, "slide"), side: 7), 10, 200);
        Assert.Equal(Square.Draw(1000, "slide", seed: 1).Tiles, Square.Draw(random, "slide").Tiles);
        Assert.NotEqual(random.ToFeatureContract(64).Hash(), Overnight.ToFeatureContract(64).Hash());
    }

    [Theory]
    [InlineData(999, 999)]
    [InlineData(1001, 1000)]
    [InlineData(2345, 1000)]
    public void A_budget_takes_each_tile_once(int found, int read)
    {
        var grid = Square with { Tiles = [.. Square.Tiles.Take(found)] };

        Assert.Equal(read, grid.Draw(Overnight, "slide").Tiles.Distinct().Count());
        Assert.Equal(found, grid.Draw(Overnight.WithBudget(TileBudget.Thorough), "slide").Tiles.Count);
    }

    [Fact]
    public void The_choice_never_changes() =>
        Assert.Equal([1644, 1803, 3541, 6737, 9747], TileSpread.Choose("slide", Square.Tiles, 5, seed: 1));

    /// <summary>Counts the places where a square lesion would have no tile.</summary>
    private static int CountGaps(TileGrid drawn, int side)
    {
        var read = drawn.Tiles.Select(tile => (tile.X, tile.Y)).ToHashSet();
        return Square.Tiles.Where(corner => Math.Max(corner.X, corner.Y) + side <= 100)
            .Count(corner => !Enumerable.Range(0, side * side).Any(i => read.Contains((corner.X + (i % side), corner.Y + (i / side)))));
    }
}
