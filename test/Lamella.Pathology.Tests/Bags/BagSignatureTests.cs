using PureHDF;

namespace Lamella.Pathology.Tests;

public sealed class BagSignatureTests : FolderTests
{
    [Theory]
    [InlineData(3, 7, "b853a5cef0572653")]
    [InlineData(4, 8, "0f7e200bcb8d7025")]
    public void The_hash_that_rosters_store_never_changes(int tiles, int dimension, string expected)
    {
        float[] values = [.. Enumerable.Range(0, tiles * dimension)];
        foreach (var stored in new Array[] { values, Array.ConvertAll(values, value => (Half)value) })
        {
            var file = PathOf($"{stored.GetType().GetElementType()}.h5");
            new H5File { ["features"] = new H5Dataset(stored, fileDims: [(ulong)tiles, (ulong)dimension]) }.Write(file);

            Assert.Equal(expected, BagSignature.Of(file, new BagReadOptions()).Hash);
        }
    }
}
