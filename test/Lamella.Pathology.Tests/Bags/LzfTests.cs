using PureHDF;
using PureHDF.Filters;

namespace Lamella.Pathology.Tests;

public sealed class LzfTests : FolderTests
{
    /// <summary>The four bytes of the float 1, a run of 4, and a run of 7 + 7 + 2, both from four bytes before.</summary>
    private static readonly byte[] SixOnes = [3, 0, 0, 0x80, 0x3F, 2 << 5, 3, 7 << 5, 7, 3];

    private static readonly BagReadOptions Options = new() { Declared = BagExamples.Contract(3) };

    [Fact]
    public void A_chunk_packed_by_hand_is_read()
    {
        Write(32000);
        Assert.Equal([1f, 1, 1, 1, 1, 1], BagFile.Read(PathOf("s.h5"), Options).Features.ToArray());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_chunk_that_was_stored_plain_is_read(bool isShuffled)
    {
        Write(32000, isPlain: true, isShuffled);
        Assert.Equal(BagExamples.Values(6), BagFile.Read(PathOf("s.h5"), Options).Features.ToArray());
    }

    [Fact]
    public void A_plain_chunk_outlasts_the_librarys_buffer()
    {
        byte[] buffer = [1, 2];
        var chunk = new LzfFilter().Filter(new FilterInfo(H5FilterFlags.Decompress, [], 2, buffer));
        buffer[0] = 9;
        Assert.Equal([1, 2], chunk.ToArray());
    }

    [Fact]
    public void Another_compression_is_named_as_the_cause()
    {
        Write(32015);
        Assert.ThrowsCode(ErrorCodes.BagCorrupt, () => BagFile.Read(PathOf("s.h5"), Options), "gzip or LZF");
    }

    [Theory]
    [InlineData(new byte[] { 3, 1 })]
    [InlineData(new byte[] { 0, 1 })]
    [InlineData(new byte[] { 1, 1, 1, 1 << 5, 2 })]
    [InlineData(new byte[] { 0, 1, 7 << 5, 0, 0 })]
    public void A_damaged_chunk_of_eight_bytes_is_refused(byte[] chunk) =>
        Assert.Throws<InvalidDataException>(() => new LzfFilter().Filter(new FilterInfo(H5FilterFlags.Decompress, [], 8, chunk)));

    /// <summary>Writes a bag through a filter of the test's own, and then puts another filter's number into the file.</summary>
    private void Write(ushort filter, bool isPlain = false, bool isShuffled = false)
    {
        var packer = new Packer(isPlain);
        H5Filter.Register(packer);
        new H5File { ["features"] = new H5Dataset(BagExamples.Values(6), chunks: [2, 3], fileDims: [2, 3]) }.Write(PathOf("s.h5"),
            new H5WriteOptions(PreferCompactDatasetLayout: false,
                Filters: isShuffled ? [ShuffleFilter.Id, packer.FilterId] : [packer.FilterId]));
        var bytes = File.ReadAllBytes(PathOf("s.h5"));
        BitConverter.GetBytes(filter).CopyTo(bytes, bytes.AsSpan().IndexOf(BitConverter.GetBytes(packer.FilterId)));

        // The index of a single chunk (1) has the chunk's size, and then a bit for each filter that was skipped.
        byte[] index = [1, .. BitConverter.GetBytes(24L), 0, 0, 0, 0];
        if (isPlain)
            bytes[bytes.AsSpan().IndexOf(index) + 9] = (byte)(isShuffled ? 2 : 1);
        File.WriteAllBytes(PathOf("s.h5"), bytes);
    }

    private sealed class Packer(bool isPlain) : IH5Filter
    {
        public ushort FilterId => 0xABCD;

        public string Name => "by hand";

        public Memory<byte> Filter(FilterInfo info) => isPlain ? info.Buffer : SixOnes;

        public uint[] GetParameters(uint[] chunkDimensions, uint typeSize, Dictionary<string, object>? options) => [4, 261, 24];
    }
}
