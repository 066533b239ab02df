namespace Lamella.Pathology.Tests;

public sealed class TissueMaskTests
{
    [Fact]
    public void Only_enclosed_glass_is_filled()
    {
        var drawn = string.Concat("###.##", "#.#.#.", "###.##");
        var mask = new TissueMask(6, 3, [.. drawn.Select(cell => cell == '#')], new ushort[drawn.Length], 1);

        var filled = mask.FillHoles().Tissue.ToArray().Select(isTissue => isTissue ? '#' : '.');

        Assert.Equal(string.Concat("###.##", "###.#.", "###.##"), string.Concat(filled));
    }
}
