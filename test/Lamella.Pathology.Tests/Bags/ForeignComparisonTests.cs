namespace Lamella.Pathology.Tests;

public sealed class ForeignComparisonTests : FolderTests
{
    [Fact]
    public void Slide_embeddings_of_another_encoder_are_refused_by_a_draft_and_named_under_an_earlier_declaration()
    {
        var first = Write("a", "feats", 256, ("encoder", "prism"));
        var other = Write("b", "feats", 256, ("encoder", "madeleine"));
        var drafted = BagFile.ReadProposedContract(first);
        var earlier = new BagReadOptions { Declared = drafted with { Preprocessing = "as STAMP does" } };

        Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => BagFile.Read(other, new() { Declared = drafted }), "madeleine instead of");
        var warning = Assert.Single(ForeignComparison.ListWarnings([BagFile.ReadHeader(other, earlier)]));
        Assert.Contains("the encoder madeleine, but prism is declared", warning);
        Assert.ThrowsCode(ErrorCodes.ContractMismatch,
            () => BagStore.Open(Folder, new() { Reading = earlier }).RequireOneContract(["a", "b"]));
    }

    [Theory]
    [InlineData("requested")]
    [InlineData("target")]
    public void The_file_beside_a_bag_states_its_encoder_and_tiles(string word)
    {
        File.WriteAllText(PathOf("a.1.meta.json"), $$"""{"encoder_name": "uni", "{{word}}_tile_size_px": 96, "{{word}}_spacing_um": 1}""");

        var stated = ForeignContract.ReadBeside(PathOf("a.1.pt"), dimension: 3).Propose();

        Assert.Equal(("uni", 96, 1.0), (stated.EncoderSha256, stated.TileSize, stated.MicronsPerPixel));
    }

    [Theory]
    [InlineData("precision", "float16", "float32", true)]
    [InlineData("tile_size", 256, 224, true)]
    [InlineData("unheard_of", "this", "that", true)]
    [InlineData("mpp", 0.499, 0.504, false)]
    [InlineData("extractor", "UNI-0a1b2c3d", "uni", false)]
    [InlineData("patient_id", "P1", "P2", false)]
    [InlineData("level0_magnification", 20, 40, false)]
    public void Any_statement_about_the_making_is_compared(string name, object usual, object other, bool warns)
    {
        var warnings = Compare(Write("a", "feats", 256, (name, usual)), Write("b", "feats", 256, (name, usual)),
            Write("c", "feats", 256, (name, other)));

        Assert.Equal(warns ? 1 : 0, warnings.Count);
        Assert.All(warnings, warning => Assert.Contains($"'{name}': {usual} in 2 bags, {other} in 1 bag.", warning));
    }

    [Fact]
    public void Positions_show_another_magnification_and_an_unreadable_statement_is_named()
    {
        string[] alike = [Write("a", "features", 448), Write("b", "features", 452)];
        Assert.Empty(Compare(alike));
        Assert.Contains("448 in 2 bags, 896 in 1 bag", Assert.Single(Compare([.. alike, Write("c", "features", 896)])));

        File.WriteAllText(PathOf("a.meta.json"), "[1]");
        Assert.StartsWith("Not compared", Assert.Single(Compare(alike)));
    }

    [Theory]
    [InlineData(8, 6)]
    [InlineData(25, 16)]
    [InlineData(120, 70)]
    public void Sampled_tiles_show_the_step_of_their_grid_or_none(int tiles, int side)
    {
        var random = new RandomStream(1, "tiles", Purposes.Synthetic, 0);
        var cells = Enumerable.Range(0, side * side).ToArray();
        var strides = new List<long?>();
        for (var bag = 0; bag < 50; bag++)
        {
            random.Shuffle<int>(cells);
            var places = cells.Take(tiles).SelectMany(cell => new[] { 17 + (224 * (cell / side)), 224 * (cell % side) });
            strides.Add(TileStride.Find([.. places]));
        }

        Assert.All(strides.OfType<long>(), stride => Assert.Equal(224, stride));
    }

    [Fact]
    public void AnnData_gets_advice_to_convert()
    {
        File.WriteAllText(PathOf("a.h5ad"), "");
        Assert.Contains("read_h5ad", SlideStoreFolder.FindConversionAdvice(Folder));
    }

    private static List<string> Compare(params string[] files) => ForeignComparison.ListWarnings(files.Select(f => BagFile.ReadHeader(f)));

    /// <summary>Writes two pieces of tissue with four tiles each, whose grids are shifted against each other.</summary>
    private string Write(string name, string dataset, long stride, params (string Name, object Value)[] attributes)
    {
        long[] piece = [0, 0, stride, 0, 0, stride, stride, stride];
        long[] places = [.. piece, .. piece.Select(place => place + 5003)];
        BagExamples.WriteForeign(PathOf(name + ".h5"), dataset, [8, 3], BagExamples.Values(24), places,
            (file, _) => Array.ForEach(attributes, attribute => file.Attributes[attribute.Name] = attribute.Value));
        return PathOf(name + ".h5");
    }
}
