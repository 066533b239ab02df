using System.Numerics;

namespace Lamella.Pathology.Tests;

/// <summary>Slides of 8 x 4 tiles at 1 um/px with tissue in the two middle rows, of which the right half is altered.</summary>
public sealed class OnlyTissueTests : ExtractionTests
{
    private const int Tile = 112, Width = 8 * Tile, Height = 4 * Tile, Middle = Width / 2, Glass = 240;

    private static readonly Vector3 Stroma = new(225, 170, 205), Nucleus = new(120, 80, 160);

    public OnlyTissueTests() => Contract = ExtractionContract.Usual with { MicronsPerPixel = 1, TileSize = Tile };

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(70, 45, 72)]
    [InlineData(125, 120, 128)]
    [InlineData(215, 60, 85)]
    [InlineData(235, 140, 40)]
    [InlineData(130, 50, 170)]
    [InlineData(150, 74, 180)]
    [InlineData(110, 70, 40)]
    [InlineData(60, 150, 110)]
    [InlineData(60, 100, 200)]
    public void Ink_of_any_colour_gives_no_tile_and_refuses_no_slide(int red, int green, int blue)
    {
        var passing = new Vector3(red, green, blue) / Glass;
        Paint((x, y, colour) => x is >= Middle and < Width - 20 && y is > 20 and < Height - 20 ? colour * passing : colour);

        AssertLeftHalf(tiles: 8);
        Assert.InRange(Row("slide.png").Measures.PenShare, 0.6, 0.75);
    }

    [Fact]
    public void A_tile_with_a_sliver_of_ink_is_left_out()
    {
        var centre = new Vector2(2.5f * Tile, 1.5f * Tile);
        Paint((x, y, colour) => Vector2.Distance(new Vector2(x, y), centre) < 60 ? colour / 5 : colour);

        Assert.Equal(12, Bag("slide.png").Count);
    }

    [Theory]
    [InlineData(70, 35, 105)]
    [InlineData(205, 45, 65)]
    [InlineData(55, 35, 22)]
    public void Dense_lymphocytes_blood_and_pigment_have_gaps_and_stay(int red, int green, int blue)
    {
        Paint((x, y, colour) => IsAltered(x, y) && (x % 16 > 3 || y % 16 > 3) ? new Vector3(red, green, blue) : colour);

        Assert.Equal(16, Bag("slide.png").Count);
        Assert.Equal(0, Row("slide.png").Measures.PenShare);
    }

    [Fact]
    public void Faded_tissue_stays()
    {
        Paint((x, y, colour) => IsAltered(x, y) ? Vector3.Lerp(new Vector3(Glass), colour, 0.25f) : colour);

        Assert.Equal(16, Bag("slide.png").Count);
    }

    [Theory]
    [InlineData(0.8f, 0.9f, 1f)]
    [InlineData(0.85f, 0.97f, 0.88f)]
    [InlineData(0.65f, 0.65f, 0.65f)]
    public void A_tinted_or_dim_scanner_makes_no_ink(float red, float green, float blue)
    {
        Paint((_, _, colour) => colour * new Vector3(red, green, blue));

        Assert.Equal(16, Bag("slide.png").Count);
    }

    [Fact]
    public void A_forgotten_folder_of_outlines_costs_no_bag()
    {
        Contract = Contract with { Outlines = ["Tumor"] };
        Paint((_, _, colour) => colour);
        var regions = Directory.CreateDirectory(PathOf("regions")).FullName;
        File.WriteAllText(Path.Combine(regions, "slide.geojson"), """
            {"type": "Feature", "properties": {"classification": {"name": "Tumor"}},
             "geometry": {"type": "Polygon", "coordinates": [[[0, 0], [448, 0], [448, 448], [0, 448], [0, 0]]]}}
            """);

        Extract(job => job with { MicronsPerPixel = 1, RegionFolder = regions });
        Extract(job => job with { MicronsPerPixel = 1 });
        AssertLeftHalf(tiles: 8);

        // A file beside the slide needs no option, and so still applies.
        File.WriteAllText(SlideOf("slide.geojson"), File.ReadAllText(Path.Combine(regions, "slide.geojson")).Replace("[448,", "[224,"));
        Extract(job => job with { MicronsPerPixel = 1 });
        AssertLeftHalf(tiles: 4);
    }

    [Fact]
    public void Tissue_that_fills_the_picture_is_not_taken_for_the_glass()
    {
        Paint((x, y, _) => x % 16 < 4 && y % 16 < 4 ? new Vector3(Glass) : GetClean(x, Tile + (y % Tile)));

        Assert.Equal(32, Bag("slide.png").Count);
    }

    [Theory]
    [InlineData(232, 205, 226, 0)]
    [InlineData(150, 150, 146, 0)]
    [InlineData(200, 150, 195, 20)]
    public void Haze_edges_and_heavy_blur_give_no_tile(int red, int green, int blue, int waves)
    {
        var mean = new Vector3(red, green, blue);
        Paint((x, y, colour) => IsAltered(x, y) ? mean + new Vector3(waves * MathF.Sin(x / 8f) * MathF.Sin(y / 8f)) : colour);

        AssertLeftHalf(tiles: 8);
        Assert.False(Row("slide.png").Has(FindingCodes.OutOfFocus));
    }

    [Theory]
    [InlineData(TileSampling.Random, 7, 7, false)]
    [InlineData(TileSampling.Spread, 7, 7, true)]
    [InlineData(TileSampling.Spread, 12, 8, false)]
    internal void The_budget_is_spent_on_tissue_and_each_row_has_its_own_features(TileSampling sampling, int budget, int tiles, bool reuses)
    {
        Paint((x, y, colour) => IsAltered(x, y) ? new Vector3(230, 200, 225) : colour);
        var all = ListRows();

        Directory.Move(Store, PathOf("first"));
        Contract = Contract with { MaxTiles = budget, Sampling = sampling };
        Extract(job => job with { MicronsPerPixel = 1, ReusedStores = reuses ? [PathOf("first")] : [] });

        AssertLeftHalf(tiles);
        Assert.Equal(tiles, ListRows().Intersect(all).Count());
    }

    [Fact]
    public void The_order_of_the_readers_does_not_change_the_tiles()
    {
        var tiles = Enumerable.Range(0, 40).Select(x => new GridTile(x, 0, 1, 1)).ToList();
        using var slide = new ExaminedSlide { Tiles = tiles[..10], Reserve = tiles[10..], LeaveOut = [TileDefect.Blur] };
        var choice = new TileChoice(slide);
        var open = new Queue<int>(Enumerable.Range(0, 10).Reverse());
        while (open.TryDequeue(out var place))
        {
            if (choice.ReplaceIfBad(place, new TileScore(Focus: choice.GetTileAt(place).X % 3 == 0 ? 1 : 0, 0, 0)))
                open.Enqueue(place);
        }

        Assert.Equal(Enumerable.Range(0, 10).Select(i => 3 * i), choice.ListRows().Select(row => row.Tile));
        Assert.Equal(28, choice.ListScores().Count);
    }

    [Fact]
    public void An_earlier_contract_keeps_its_tiles()
    {
        Contract = Contract with { Tissue = TissueMethod.Adaptive };
        Paint((x, y, colour) => IsAltered(x, y) ? new Vector3(230, 200, 225) : colour);

        Assert.Equal(16, Bag("slide.png").Count);
        Assert.True(EarlierTissueRule.IsIn(Bag("slide.png").Contract!));
        Assert.False(EarlierTissueRule.IsIn(ExtractionContract.Usual.ToFeatureContract(1)));
    }

    private static bool IsAltered(int x, int y) => x >= Middle && y is >= Tile and < 3 * Tile;

    private static Vector3 GetClean(int x, int y)
    {
        if (y is < Tile or >= 3 * Tile)
            return new Vector3(Glass);
        return MathF.Sin(x / 2.1f) * MathF.Sin(y / 2.6f) > 0.5f ? Nucleus : Stroma;
    }

    private List<string> ListRows()
    {
        var bag = Bag("slide.png");
        return [.. bag.Coordinates!.Chunk(2).Select((place, row) => $"{place[0]} {place[1]} {string.Join(' ', bag.Row(row).ToArray())}")];
    }

    private void AssertLeftHalf(int tiles)
    {
        var bag = Bag("slide.png");
        Assert.All(bag.Coordinates!.Chunk(2), place => Assert.InRange(place[0], 0, Middle - Tile));
        Assert.Equal(tiles, bag.Count);
    }

    private void Paint(Func<int, int, Vector3, Vector3> alter)
    {
        var noise = new RandomStream(1, "slide", "noise", 0);
        var pixels = new byte[3 * Width * Height];
        for (var pixel = 0; pixel < Width * Height; pixel++)
        {
            var (y, x) = Math.DivRem(pixel, Width);
            var colour = alter(x, y, GetClean(x, y)) + new Vector3(noise.NextInt(5));
            for (var channel = 0; channel < 3; channel++)
                pixels[(3 * pixel) + channel] = (byte)colour[channel];
        }

        using var image = NetVips.Image.NewFromMemory(pixels, Width, Height, 3, NetVips.Enums.BandFormat.Uchar);
        image.Pngsave(SlideOf("slide.png"), compression: 0);
        Extract(job => job with { MicronsPerPixel = 1 });
    }
}
