namespace Lamella.Pathology.Tests;

public sealed class TileResizerTests
{
    /// <summary>The hashes are those of Pillow's <c>Image.resize</c> for the same bytes.</summary>
    [Theory]
    [InlineData(false, 256, 224, "2cc19565c183939a")]
    [InlineData(true, 256, 224, "02b276499312cc99")]
    [InlineData(true, 101, 37, "4b98a426f9e47ddb")]
    [InlineData(true, 35, 51, "ab67aefececee389")]
    [InlineData(false, 13, 4, "336b3643079f0201")]
    public void Tiles_get_the_bytes_that_Pillow_gives(bool isBicubic, int from, int to, string hash)
    {
        // Squares modulo a prime jump between dark and light, so the bicubic weights overshoot.
        var rgb = Enumerable.Range(0, from * from * 3).Select(at => (byte)((long)at * at % 257)).ToArray();
        var resized = new byte[to * to * 3];

        new TileResizer(isBicubic ? TileFilter.Bicubic : TileFilter.Bilinear, from, to).Resize(rgb, resized);

        Assert.StartsWith(hash, Convert.ToHexStringLower(SHA256.HashData(resized)));
    }
}
