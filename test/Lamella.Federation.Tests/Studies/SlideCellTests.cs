namespace Lamella.Federation.Tests;

public sealed class SlideCellTests
{
    [Theory]
    [InlineData("a;b", "a", "b")]
    [InlineData("N17 | N18 |", "N17", "N18")]
    [InlineData("first.svs, second.ndpi", "first.svs", "second.ndpi")]
    [InlineData("H24-1,H24-2", "H24-1", "H24-2")]
    [InlineData("730011 730012", "730011", "730012")]
    [InlineData("['x 1.svs', \"y.svs\"]", "x 1.svs", "y.svs")]
    public void Several_slides_are_told_apart(string cell, string first, string second) =>
        Assert.Equal([first, second], SlideCell.Split(cell));

    [Theory]
    [InlineData("H123, B2")]
    [InlineData("S1234,A1.svs")]
    [InlineData("2019 1043")]
    [InlineData("case 12 HE.svs")]
    [InlineData(@"D:\my scans\s1.svs")]
    public void One_name_stays_whole(string cell) => Assert.Equal([cell], SlideCell.Split(cell));
}
