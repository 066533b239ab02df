using PureHDF;
using PureHDF.Filters;

namespace Lamella.Pathology.Tests;

public sealed class IndexedBagTests : IDisposable
{
    private const int Count = 300, Dimension = 333;

    private readonly string folder = Directory.CreateTempSubdirectory("lamella-rows-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public void Every_float16_is_checked_and_widened_exactly()
    {
        var all = Enumerable.Range(0, 1 << 16).Select(bits => BitConverter.UInt16BitsToHalf((ushort)bits)).ToLookup(Half.IsFinite);
        Half[] finite = [.. all[true], Half.One];
        var wide = new float[finite.Length];
        HalfFloats.Widen(finite, wide);
        Assert.Equal(finite.Select(x => BitConverter.SingleToInt32Bits((float)x)), wide.Select(BitConverter.SingleToInt32Bits));
        Assert.True(HalfFloats.AreFinite(finite));
        Assert.All(all[false], x => Assert.False(HalfFloats.AreFinite([x]) || HalfFloats.AreFinite([x, .. finite[..64]])));
    }

    [Theory]
    [InlineData(0u, 0)]
    [InlineData(1u, 0)]
    [InlineData(64u, 500)]
    public void Tiles_of_joined_and_limited_slides_are_those_of_the_whole_bag(uint chunkRows, int maxTiles)
    {
        Write("a", Array.ConvertAll(BagExamples.Values(Count * Dimension), x => (Half)x), chunkRows == 0 ? null : [chunkRows, Dimension]);
        Write("b", BagExamples.Values(Count * Dimension, start: -7));
        BagOfPatient[] bags = [new(Path.Combine(folder, "a.h5"), "p"), new(Path.Combine(folder, "b.h5"), "p")];
        var store = Open(new BagStoreOptions { Bags = bags, MaxTiles = maxTiles });
        var whole = store.Load("p");
        foreach (var tiles in new int[][] { [0, 1, 3, 63, 64, 299, 300, 499], [.. Enumerable.Range(0, whole.Count)] })
        {
            var read = new float[tiles.Length * Dimension];
            Assert.True(store.TryIndex("p")!.TryRead(tiles, read));
            Assert.Equal([.. tiles.SelectMany(tile => whole.Row(tile).ToArray())], read);
        }
    }

    [Fact]
    public void Only_plain_finite_rows_are_indexed()
    {
        var values = BagExamples.Values(Count * Dimension);
        Write("compressed", values, [10, Dimension], DeflateFilter.Id);
        Write("shuffled", values, [10, Dimension], ShuffleFilter.Id);
        Write("columns", values, [10, 111]);
        values[^1] = float.NaN;
        Write("invalid", values);
        var store = Open(new BagStoreOptions());
        Assert.Equal([null, null, null, null], store.Patients.Select(store.TryIndex));
    }

    [Fact]
    public void An_invalid_tile_fails_every_draw_and_the_pass_that_reaches_it()
    {
        var values = BagExamples.Values(Count * Dimension);
        values[100 * Dimension] = float.PositiveInfinity;
        Write("p", Array.ConvertAll(values, x => (Half)x));
        var bag = Open(new BagStoreOptions()).TryLocateTiles("p")!;

        Assert.True(bag.TryRead([0, 1], values));
        Assert.False(bag.TryRead([0, 2], values));
        Assert.False(bag.TryRead([200], values));
        Assert.False(bag.TryRead([.. Enumerable.Range(0, Count)], values));
    }

    [Fact]
    public void A_changed_or_deleted_file_is_not_read_by_position()
    {
        var file = Write("p", BagExamples.Values(Count * Dimension));
        var bag = Open(new BagStoreOptions()).TryIndex("p")!;
        File.SetLastWriteTimeUtc(file, DateTime.UnixEpoch);
        Assert.False(bag.TryRead([0], new float[Dimension]));
        File.Delete(file);
        Assert.False(bag.TryRead([0], new float[Dimension]));
    }

    private BagStore Open(BagStoreOptions options) =>
        BagStore.Open(folder, options with { Reading = new BagReadOptions { Declared = BagExamples.Contract(Dimension) } });

    private string Write(string name, Array values, uint[]? chunks = null, ushort? filter = null)
    {
        var path = Path.Combine(folder, name + ".h5");
        new H5File { ["features"] = new H5Dataset(values, chunks, fileDims: [Count, Dimension]) }
            .Write(path, new H5WriteOptions(Filters: filter is { } id ? [id] : null));
        return path;
    }
}
