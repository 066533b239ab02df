namespace Lamella.Pathology.Tests;

public sealed class ForeignBagTests : FolderTests
{
    private static readonly long[] Coords = [448, 896, 672, 896];

    [Fact]
    public void Without_a_declared_contract_it_is_refused_and_told_how_to_declare()
    {
        BagExamples.WriteForeign(PathOf("s.h5"), "features", [2, 3], BagExamples.Values(6), Coords);
        var fault = Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => BagFile.Read(PathOf("s.h5")));
        Assert.Contains("declaredContract", fault.Remedy);
        Assert.Null(BagFile.ReadHeader(PathOf("s.h5")).Contract);
    }

    [Fact]
    public void Clam_has_level_0_pixels_flat_or_with_a_leading_one()
    {
        BagExamples.WriteForeign(PathOf("flat.h5"), "features", [2, 3], BagExamples.Values(6), Coords);
        BagExamples.WriteForeign(PathOf("lead.h5"), "features", [1, 2, 3], BagExamples.Values(6), Coords);
        foreach (var name in new[] { "flat", "lead" })
        {
            var bag = Read($"{name}.h5");
            Assert.Equal((name, 2, 3), (bag.PatientId, bag.Count, bag.Dimension));
            Assert.Equal([448, 896, 672, 896], bag.Coordinates!);
            Assert.Equal(BagExamples.Values(6), bag.Features.ToArray());
            Assert.True(bag.Contract.Declared);
            Assert.Equal(BagLayout.Clam, BagFile.ReadHeader(PathOf($"{name}.h5")).Layout);
        }
    }

    [Fact]
    public void Trident_is_known_by_its_attributes_and_checked_against_the_declaration()
    {
        Trident("good.h5", patchSize: 224, magnification: 20);
        Assert.Equal(BagLayout.Trident, BagFile.ReadHeader(PathOf("good.h5")).Layout);
        Assert.Equal([448, 896, 672, 896], Read("good.h5").Coordinates!);

        Trident("size.h5", patchSize: 512, magnification: 20);
        Assert.Contains("tile size", Assert.Throws<LamellaException>(() => Read("size.h5")).Fault);
        Trident("magnification.h5", patchSize: 224, magnification: 40);
        Assert.Contains("um/px", Assert.Throws<LamellaException>(() => Read("magnification.h5")).Fault);
    }

    [Fact]
    public void Stamp_2_stores_micrometres_that_become_pixels_where_the_slide_is_known()
    {
        BagExamples.WriteForeign(PathOf("s.h5"), "feats", [2, 3], new[] { (Half)1, (Half)2, (Half)3, (Half)4, (Half)5, (Half)6 },
            new[] { 112f, 224f, 224f, 224f }, (file, _) =>
            {
                file.Attributes["stamp_version"] = "2.1.0";
                file.Attributes["unit"] = "um";
                file.Attributes["tile_size_um"] = 112.0;
                file.Attributes["tile_size_px"] = 224L;
            });
        Assert.Null(Read("s.h5").Coordinates);
        var bag = Read("s.h5", new BagReadOptions { LevelZeroMicronsPerPixel = 0.25 });
        Assert.Equal([448, 896, 896, 896], bag.Coordinates!);
        Assert.Equal([1f, 2f, 3f, 4f, 5f, 6f], bag.Features.ToArray());
        var fault = Assert.Throws<LamellaException>(
            () => BagFile.Read(PathOf("s.h5"), new BagReadOptions { Declared = BagExamples.Contract(3, mpp: 1.1) }));
        Assert.Contains("um/px", fault.Fault);
    }

    [Fact]
    public void Stamp_1_stores_tile_pixels_that_become_level_0_pixels_where_the_slide_is_known()
    {
        BagExamples.WriteForeign(PathOf("s.h5"), "feats", [2, 3], BagExamples.Values(6), new long[] { 224, 448, 448, 448 });
        Assert.Null(Read("s.h5").Coordinates);
        Assert.Equal([512, 1024, 1024, 1024], Read("s.h5", new BagReadOptions { LevelZeroMicronsPerPixel = 0.5 }).Coordinates!);
    }

    [Fact]
    public void A_slide_level_embedding_is_a_bag_of_one_row()
    {
        BagExamples.WriteForeign(PathOf("s.h5"), "features", [3], BagExamples.Values(3), coords: null);
        var bag = Read("s.h5");
        Assert.Equal((1, 3), (bag.Count, bag.Dimension));
        Assert.Null(bag.Coordinates);
    }

    [Fact]
    public void A_slide_level_embedding_may_lie_beside_the_coordinates_of_all_tiles()
    {
        BagExamples.WriteForeign(PathOf("s.h5"), "features", [3], BagExamples.Values(3), Coords);
        Assert.Equal(BagExamples.Values(3), Read("s.h5").Features.ToArray());
        Assert.Null(Read("s.h5").Places);
    }

    [Fact]
    public void Stamps_tiles_have_places_without_the_slide()
    {
        foreach (var name in new[] { "s1", "s1-2" })
            Stamp(name, "uni2");
        var bag = Open("uni2", new(PathOf("s1-2.h5"), "p"), new(PathOf("s1.h5"), "p")).Load("p");
        Assert.Equal(["s1", "s1-2"], bag.Slides);
        Assert.Null(bag.Coordinates);
        Assert.Equal([448, 896, 672, 896, 448, 896, 672, 896], bag.Places!);
        Assert.Equal(2, BagMerge.Cap(bag, maxTiles: 1, seed: 1).Places!.Length);
    }

    [Theory]
    [InlineData("uni", "uni", "uni2", "b.h5")]
    [InlineData("uni", "uni2", "uni2", "a.h5")]
    [InlineData("0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef", "uni", "uni2", "b.h5")]
    [InlineData("UNI 2", "uni2", "uni2-0a1b2c3d", null)]
    [InlineData("uni2", "uni2", "", null)]
    public void Bags_name_one_encoder_which_is_the_declared_one(string declared, string first, string second, string? refused)
    {
        Stamp("a", first);
        Stamp("b", second);
        if (refused is null)
            Assert.Equal(declared, Open(declared).RequireOneContract(["a", "b"]).EncoderSha256);
        else
            Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => Open(declared).RequireOneContract(["a", "b"]), refused, "encoder: uni2");
    }

    [Fact]
    public void Slide_embeddings_among_tiles_and_unnamed_encoders_among_named_ones_are_noted()
    {
        Stamp("a", "uni");
        BagExamples.WriteForeign(PathOf("b.h5"), "features", [3], BagExamples.Values(3), Coords);
        BagHeader[] bags = [BagFile.ReadHeader(PathOf("a.h5")), BagFile.ReadHeader(PathOf("b.h5"))];

        Assert.Null(BagNotes.FindEmbeddings([bags[0] with { Count = 3 }, bags[1]]));
        bags[0] = bags[0] with { Count = 3000 };
        Assert.StartsWith("1 of 2 bags, such as 'b.h5', has one vector", BagNotes.FindEmbeddings(bags));
        Assert.Contains("others name uni", Assert.Single(BagNotes.Of(bags)));
        Assert.All(bags, bag => Assert.Empty(BagNotes.Of([bag, bag])));
    }

    [Fact]
    public void A_declaration_of_another_dimension_is_refused()
    {
        BagExamples.WriteForeign(PathOf("s.h5"), "features", [1, 6], BagExamples.Values(6), coords: null);
        Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => Read("s.h5"), "dimension");
    }

    [Fact]
    public void A_real_stamp_file_is_read()
    {
        var path = SharedData.Require("mil", "TCGA-AD-6964_stamp_features.h5");
        var declared = new BagReadOptions { Declared = BagExamples.Contract(512) };
        var bag = BagFile.Read(path, declared);
        Assert.Equal((777, 512, "TCGA-AD-6964_stamp_features"), (bag.Count, bag.Dimension, bag.PatientId));
        Assert.Null(bag.Coordinates);
        Assert.Equal(BagLayout.Stamp, BagFile.ReadHeader(path, declared).Layout);
    }

    private void Stamp(string name, string encoder) => BagExamples.WriteForeign(PathOf(name + ".h5"), "feats", [2, 3],
        BagExamples.Values(6), Coords, (file, _) => (file.Attributes["unit"], file.Attributes["extractor"]) = ("um", encoder));

    private BagStore Open(string encoder, params BagOfPatient[] bags) => BagStore.Open(Folder, new BagStoreOptions
    {
        Bags = bags,
        Reading = new BagReadOptions { Declared = BagExamples.Contract(3) with { EncoderSha256 = encoder } },
    });

    private void Trident(string name, int patchSize, int magnification) =>
        BagExamples.WriteForeign(PathOf(name), "features", [2, 3], BagExamples.Values(6), Coords, (_, coords) =>
        {
            coords!.Attributes["patch_size"] = (long)patchSize;
            coords.Attributes["patch_size_level0"] = (long)patchSize * 2;
            coords.Attributes["target_magnification"] = (long)magnification;
            coords.Attributes["level0_magnification"] = 40L;
        });

    private FeatureBag Read(string name, BagReadOptions? options = null) =>
        BagFile.Read(PathOf(name), (options ?? new BagReadOptions()) with { Declared = BagExamples.Contract(3) });
}
