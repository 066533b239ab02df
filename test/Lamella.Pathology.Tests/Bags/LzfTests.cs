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

    [Fact]
    public void Another_compression_is_named_as_the_cause()
    {
        Write(32015);
        Assert.ThrowsCode(ErrorCodes.BagCorrupt, () => BagFile.Read(PathOf("s.h5"), Options), "gzip or LZF");
    }

    [Theory]
    [InlineData(new byte[] { 3, 1 })]
    [InlineData(new byte[] { 0, 1 })]
    [InlineData(new byte[] { 0, 1, 1 << 5, 1 })]
    [InlineData(new byte[] { 0, 1, 2 << 5, 0 })]
    public void A_damaged_chunk_of_four_bytes_is_refused(byte[] chunk) =>
        Assert.Throws<InvalidDataException>(() => new LzfFilter().Filter(new FilterInfo(H5FilterFlags.Decompress, [], 4, chunk)));

    /// <summary>Writes a bag through a filter of the test's own, and then puts another filter's number into the file.</summary>
    private void Write(ushort filter)
    {
        var packer = new Packer();
        H5Filter.Register(packer);
        new H5File { ["features"] = new H5Dataset(new float[6], chunks: [2, 3], fileDims: [2, 3]) }
            .Write(PathOf("s.h5"), new H5WriteOptions(PreferCompactDatasetLayout: false, Filters: [packer.FilterId]));
        var bytes = File.ReadAllBytes(PathOf("s.h5"));
        BitConverter.GetBytes(filter).CopyTo(bytes, bytes.AsSpan().IndexOf(BitConverter.GetBytes(packer.FilterId)));
        File.WriteAllBytes(PathOf("s.h5"), bytes);
    }

    private sealed class Packer : IH5Filter
    {
        public ushort FilterId => 0xABCD;

        public string Name => "by hand";

        public Memory<byte> Filter(FilterInfo info) => SixOnes;

        public uint[] GetParameters(uint[] chunkDimensions, uint typeSize, Dictionary<string, object>? options) => [];
    }
}
