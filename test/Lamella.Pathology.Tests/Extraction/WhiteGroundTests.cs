using System.Numerics;

namespace Lamella.Pathology.Tests;

/// <summary>Slides of 6 x 5 tiles at 1 um/px, whose inner 4 x 3 tiles are dense tumour.</summary>
public sealed class WhiteGroundTests : ExtractionTests
{
    private const int Tile = 112, Width = 6 * Tile, Height = 5 * Tile, TumourTiles = 12;

    // The shares of the light that pass.
    private static readonly Vector3 Cytoplasm = new(0.78f, 0.58f, 0.8f), Nucleus = new(0.36f, 0.22f, 0.52f);

    public WhiteGroundTests() => Contract = ExtractionContract.Usual with { MicronsPerPixel = 1, TileSize = Tile };

    [Theory]
    [InlineData(185, 185, 185, 255)]
    [InlineData(185, 185, 185, 251)]
    [InlineData(170, 180, 200, 255)]
    [InlineData(185, 185, 185, 185)]
    [InlineData(255, 255, 255, 255)]
    public void Dense_tumour_keeps_its_tiles_on_any_ground(int red, int green, int blue, int ground)
    {
        var light = new Vector3(red, green, blue);
        Paint((x, y) => IsTumour(x, y) ? light * GetPassing(x, y) : new Vector3(ground));

        Assert.Equal(TumourTiles, Bag("slide.tif").Count);
        Assert.Equal(0, Row("slide.tif").Measures.PenShare);
    }

    [Theory]
    [InlineData(185, 0.25f, 0.25f, 0.27f)]
    [InlineData(185, 0.25f, 0.42f, 0.85f)]
    [InlineData(255, 0.5f, 0.5f, 0.52f)]
    [InlineData(255, 0.9f, 0.25f, 0.33f)]
    [InlineData(255, 0.55f, 0.2f, 0.7f)]
    public void Pen_on_a_white_ground_is_still_left_out(int light, float red, float green, float blue)
    {
        Paint((x, y) =>
        {
            var colour = IsTumour(x, y) ? light * GetPassing(x, y) : new Vector3(255);
            return x >= Width / 2 && IsTumour(x, y) ? colour * new Vector3(red, green, blue) : colour;
        });

        var bag = Bag("slide.tif");
        Assert.Equal(TumourTiles / 2, bag.Count);
        Assert.All(bag.Coordinates!.Chunk(2), place => Assert.InRange(place[0], Tile, (Width / 2) - Tile));
    }

    [Fact]
    public void The_earlier_rule_keeps_its_result_and_names_the_new_one()
    {
        Contract = Contract with { Tissue = TissueMethod.Structure };
        Paint((x, y) => IsTumour(x, y) ? 185 * GetPassing(x, y) : new Vector3(255));

        var row = Row("slide.tif");
        Assert.Equal(0, row.TilesInBag);
        Assert.Contains("--tissue gaps", row.Findings.Single(finding => finding.Code == FindingCodes.Pen).Words);
        Assert.False(EarlierTissueRule.IsIn(Contract.ToFeatureContract(dimension: 1)));
    }

    private static bool IsTumour(int x, int y) => x is >= Tile and < Width - Tile && y is >= Tile and < Height - Tile;

    private static Vector3 GetPassing(int x, int y) => MathF.Sin(x / 2.3f) * MathF.Sin(y / 2.7f) > -0.2f ? Nucleus : Cytoplasm;

    private void Paint(Func<int, int, Vector3> colourAt)
    {
        var page = new TiffPage(Width, Height, (x, y, channel) => (int)colourAt(x, y)[channel]);
        TiffWriter.Write(SlideOf("slide.tif"), "", page);
        Extract(job => job with { MicronsPerPixel = 1 });
    }
}
