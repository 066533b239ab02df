namespace Lamella.Pathology.Tests;

public sealed class EncoderFeedTests : FolderTests
{
    [Theory]
    [InlineData(20)]
    [InlineData(32)]
    [InlineData(256)]
    public void Tiles_that_readers_resize_give_the_features_of_the_encoder_alone(int side)
    {
        var files = PublishedFiles.Find(PublishedModel.Timm().Save(PathOf("model")));
        var model = PublishedEncoder.Write(files, new(null, null), Folder).Model;
        using var encoder = new OnnxEncoder(model, PathOf("model.onnx"), new() { TileSize = side, MicronsPerPixel = 0.5 });
        var pixels = ReferenceTile.Pixels(side);
        var tiles = Enumerable.Range(0, 8).Select(shift => Array.ConvertAll(pixels, value => (byte)(value >> shift))).ToList();
        var expected = new float[tiles.Count * encoder.Dimension];
        encoder.Encode([.. tiles.SelectMany(tile => tile)], expected);
        var feed = new EncoderFeed(encoder);

        var prepared = tiles.AsParallel().AsOrdered().Select(tile => feed.Prepare(rgb => tile.CopyTo(rgb))).ToList();

        Assert.All(prepared, tile => Assert.Equal(32 * 32 * 3, tile.Length));
        Assert.Equal(expected, feed.EncodeAll(prepared).SelectMany(row => row));
    }
}
