namespace Lamella.Cli.Tests;

public sealed class TissueTableTests
{
    /// <summary>Of each patient, both decisive tiles show tumour and both random ones stroma, or the other way round.</summary>
    [Fact]
    public void Tiles_that_are_alike_show_no_tissue_by_chance()
    {
        var key = new TileKey(new string('a', 64), new string('b', 64), new SiteId("north"), ["tumour", "stroma"],
            [.. Enumerable.Range(0, 40).Select(i => new KeyedTile(i / 4, i % 4 < 2 ? TileKind.For : TileKind.Random))]);
        var reading = new TileReading(key,
            [new TileAnswers(key.Id, "A", [.. key.Tiles.Select(t => (int?)((t.Kind == TileKind.For) == t.Patient < 7 ? 0 : 1))])]);
        var table = reading.Count(1)!.TableOf("tumour", isHigh: true)!;
        using var output = new StringWriter();

        TissueTable.Write([reading], output);

        Assert.True(table.DesignEffect > 1);
        Assert.Contains("Not shown", output.ToString());
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => TissueTable.Write([reading, reading], output));
    }
}
