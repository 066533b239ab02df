using static Lamella.Testing.TorchExamples;

namespace Lamella.Pathology.Tests;

public sealed class TorchFileTests : FolderTests
{
    [Fact]
    public void A_folder_of_tensors_is_a_folder_of_bags()
    {
        Directory.CreateDirectory(PathOf("h5_files"));
        Directory.CreateDirectory(PathOf("pt_files"));
        using (var file = File.Create(PathOf("pt_files", "s1.pt")))
            TorchTensor.Write(file, Values, width: 3);
        var store = BagStore.Open(SlideStoreFolder.BagsIn(Folder),
            new BagStoreOptions { Reading = new BagReadOptions { Declared = BagExamples.Contract(3) } });
        Assert.Equal(Values, store.Load("s1").Features.ToArray());
        Assert.Equal((2, BagLayout.Clam), (store.Load("s1").Count, store.Headers("s1")[0].Layout));
        var tile = new float[3];
        Assert.True(store.TryIndex("s1")!.TryRead([1], tile));
        Assert.Equal(Values[3..], tile);
    }

    [Fact]
    public void Single_tiles_are_read_from_a_view_unless_it_is_turned()
    {
        var options = new BagReadOptions { Declared = BagExamples.Contract(2) };
        File.WriteAllBytes(PathOf("inner.pt"), OldFormat(Tensor(1, [2, 2], [2, 1])));
        File.WriteAllBytes(PathOf("turned.pt"), OldFormat(Tensor(0, [3, 2], [1, 3])));
        var tile = new float[2];

        Assert.True(BagFile.TryIndex(PathOf("inner.pt"), options)!.TryRead([1], tile));
        Assert.Equal([0.75f, 1], tile);
        Assert.Null(BagFile.TryIndex(PathOf("turned.pt"), options));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Named_views_of_a_storage_are_read_in_both_formats(bool isOld)
    {
        using var file = Open(isOld ? OldFormat(Views) : Archive(Views));
        Assert.Equal(["model.turned", "model.end"], file.Tensors.Keys);
        Assert.Equal([0, 0.75f, 0.25f, 1, 0.5f, 1.25f], Read(file, "model.turned"));
        Assert.Equal([1, 1.25f], Read(file, "model.end"));
    }

    [Theory]
    [InlineData("BFloat16", 0.25f)]
    [InlineData("Half", 1.625f)]
    [InlineData("Short", 0x3E80)]
    public void The_upper_half_of_the_float_a_quarter_is_read_by_its_type(string type, float value)
    {
        using var file = Open(Archive(Tensor(3, [1], [1], type)));
        Assert.Equal([value], Read(file, ""));
    }

    [Fact]
    public void A_call_of_anything_else_is_only_data()
    {
        using var file = Open(Archive($"cexample\nfunction\n{Text("argument")}\u0085R"));
        Assert.Empty(file.Tensors);
        Assert.ThrowsCode(ErrorCodes.BagCorrupt, () => BagFile.ReadHeader(PathOf("s.pt")), "neither a single tensor");
    }

    [Fact]
    public void Sizes_are_bounded_by_the_file()
    {
        string[] pickles = [Tensor(1, [6], [1]), Tensor(0, [int.MaxValue], [0]), Tensor(0, [2], [6]), "X\u00ff\u00ff\u00ff\u007f",
            Tensor(0, [int.MaxValue, int.MaxValue, int.MaxValue], [1, 1, 1]), new string('N', 3_000_000)];
        Assert.All(pickles, pickle => Assert.ThrowsCode(ErrorCodes.BagCorrupt, () => Open(Archive(pickle))));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_file_with_any_byte_changed_or_cut_off_is_read_or_refused_with_a_code(bool isOld)
    {
        var whole = isOld ? OldFormat(Tensor(0, [2, 3], [3, 1])) : Archive(Tensor(0, [2, 3], [3, 1]));
        var options = new BagReadOptions { Declared = BagExamples.Contract(3) };
        for (var i = 0; i < whole.Length; i++)
        {
            File.WriteAllBytes(PathOf("s.pt"), [.. whole[..i], (byte)~whole[i], .. whole[(i + 1)..]]);
            Assert.True(Record.Exception(() => BagFile.Read(PathOf("s.pt"), options)) is null or LamellaException, $"byte {i}");
            File.WriteAllBytes(PathOf("s.pt"), whole[..i]);
            Assert.ThrowsCode(ErrorCodes.BagCorrupt, () => BagFile.Read(PathOf("s.pt"), options));
        }
    }

    private TorchFile Open(byte[] bytes)
    {
        File.WriteAllBytes(PathOf("s.pt"), bytes);
        return TorchFile.Open(PathOf("s.pt"), (what, fault) => BagErrors.Corrupt("s.pt", what, fault));
    }

    private static float[] Read(TorchFile file, string name)
    {
        var values = new float[file.Tensors[name].Count];
        file.Read(file.Tensors[name], values);
        return values;
    }
}
