namespace Lamella.Pathology.Tests;

public sealed class NumPyBagTests : FolderTests
{
    [Theory]
    [InlineData(1, "<f4", false)]
    [InlineData(2, "<f2", false)]
    [InlineData(3, "<f8", true)]
    public void An_array_is_read_tile_by_tile(byte version, string type, bool isColumnMajor)
    {
        var file = Write(version, type, isColumnMajor, "2, 3");
        var options = new BagReadOptions { Declared = BagExamples.Contract(3) };

        var features = BagFile.Read(file, options).Features;

        float[] expected = isColumnMajor ? [1, 3, 5, 2, 4, 6] : [1, 2, 3, 4, 5, 6];
        Assert.Equal(expected, features.ToArray());
        Assert.Equal(3, BagFile.ReadHeader(file).Dimension);
        Assert.Equal(["P1"], BagStore.Open(Folder).Patients);
    }

    [Theory]
    [InlineData("<f4", false, true)]
    [InlineData("<f2", false, true)]
    [InlineData("<f8", false, false)]
    [InlineData("<f4", true, false)]
    public void Single_tiles_are_read_from_plain_rows(string type, bool isColumnMajor, bool canSeek)
    {
        var file = Write(1, type, isColumnMajor, "2, 3");
        var tile = new float[3];

        var index = BagFile.TryIndex(file, new BagReadOptions { Declared = BagExamples.Contract(3) });

        Assert.Equal(canSeek, index is not null);
        Assert.Equal(canSeek, index?.TryRead([1], tile) is true && tile is [4, 5, 6]);
    }

    [Theory]
    [InlineData("|O", "2, 3", "another type")]
    [InlineData(">f4", "2, 3", "another type")]
    [InlineData("<f4", "3, 3", "truncated")]
    [InlineData("<f4", "3,", "more than one array")]
    [InlineData("<f4", "99999999999, 3", "supported")]
    [InlineData("<f4", "-2, 3", "shape")]
    public void An_invalid_array_is_refused(string type, string shape, string words) =>
        Assert.Contains(words, Assert.Throws<LamellaException>(() => BagFile.ReadHeader(Write(1, type, false, shape))).Fault);

    [Theory]
    [InlineData("P1.npz", "(.npz)")]
    [InlineData("P1.zarr", "Zarr")]
    [InlineData(".zgroup", "Zarr")]
    public void Other_formats_are_named(string name, string words)
    {
        File.WriteAllText(PathOf(name), "");

        Assert.Contains(words, Assert.Throws<LamellaException>(() => BagStore.Open(Folder).Require(["P1"])).Remedy);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Leading_coordinates_are_no_features_unless_a_map_counts_them(bool isColumnMajor)
    {
        float[][] tiles = [[16, 7, 9, 0.5f, 1, 2, 3], [16, 8, 9, 4.5f, 5, 6, 7]];
        var byColumn = tiles[0].Zip(tiles[1], (first, second) => new[] { first, second });
        var file = Write(1, "<f4", isColumnMajor, "2, 7", [.. (isColumnMajor ? byColumn : tiles).SelectMany(values => values)]);

        Assert.Equal(4, BagFile.ReadProposedContract(file).Dimension);
        Assert.Equal([0.5f, 1, 2, 3, 4.5f, 5, 6, 7], BagFile.Read(file, new() { Declared = BagExamples.Contract(4) }).Features.ToArray());
        Assert.Equal(7, BagFile.Read(file, new() { Declared = BagExamples.Contract(7) }).Dimension);
    }

    [Fact]
    public void Leading_zeros_are_features()
    {
        var file = Write(1, "<f4", isColumnMajor: false, "2, 6", [0, 0, 0.5f, 1, 2, 3, 0, 0, 4.5f, 5, 6, 7]);

        Assert.Equal(6, BagFile.ReadHeader(file).Dimension);
    }

    private string Write(byte version, string type, bool isColumnMajor, string shape, float[]? numbers = null)
    {
        var header = Encoding.ASCII.GetBytes($"{{'descr': '{type}', 'fortran_order': {isColumnMajor}, 'shape': ({shape}), }}  \n");
        var length = BitConverter.GetBytes(header.Length).Take(version == 1 ? 2 : 4);
        var values = (numbers ?? [1, 2, 3, 4, 5, 6]).SelectMany(value => type switch
        {
            "<f2" => BitConverter.GetBytes((Half)value),
            "<f8" => BitConverter.GetBytes((double)value),
            _ => BitConverter.GetBytes(value),
        });
        File.WriteAllBytes(PathOf("P1.npy"), [0x93, .. "NUMPY"u8, version, 0, .. length, .. header, .. values]);
        return PathOf("P1.npy");
    }
}
