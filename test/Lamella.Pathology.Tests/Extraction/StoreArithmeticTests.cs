using System.Text.Json.Nodes;
using Lamella.Worker;

namespace Lamella.Pathology.Tests;

/// <summary>A store is in 8 bits or it is not. A job that works for a GPU's jobs stands in for these, and computes in float32.</summary>
public sealed class StoreArithmeticTests : ExtractionTests
{
    private readonly RegisteredEncoder added;

    public StoreArithmeticTests()
    {
        added = new EncoderRegistry(PathOf("encoders")).Add(PublishedModel.Timm().Save(PathOf("model")), "MIT").Encoder;
        var usual = ExtractionContract.Usual with { Encoder = added.Sha256, Scaling = added.Scaling, Precision = added.FastestPrecision };
        ContractEncoder.AddReference(usual, PathOf("encoders")).Write(PathOf("contract.json"));
        PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = PathOf("built"), Slides = 2, Width = 1024 });
        AddSlide();
    }

    private SlidesJob Job => new() { Slides = Slides, Store = Store, Contract = PathOf("contract.json"), Encoders = PathOf("encoders") };

    [Theory]
    [InlineData(false, "8 bits")]
    [InlineData(true, "float32")]
    public void A_store_keeps_the_arithmetic_with_which_it_began(bool beginsOnGpu, string arithmetic)
    {
        Run(Job with { IsForGpu = beginsOnGpu });
        AddSlide();

        var later = Run(Job with { IsForGpu = !beginsOnGpu });

        Assert.Equal((1, 1), (later.Summary.Made, later.Summary.Kept));
        Assert.EndsWith($" in {arithmetic}", later.Pace!.Device);
        Assert.Equal([arithmetic, arithmetic], ReadArithmetic(Store));
    }

    [Fact]
    public void Both_kinds_of_store_fit_one_study_but_copy_no_features_from_each_other()
    {
        var onProcessor = Run(Job);

        var onGpu = Run(Job with { Store = PathOf("other"), IsForGpu = true, ReusedStores = [Store] });
        var copied = Run(Job with { Store = PathOf("third"), ReusedStores = [Store] });

        Assert.Equal(onProcessor.ContractSha256, onGpu.ContractSha256);
        Assert.Equal(onProcessor.Summary.Tiles, onGpu.Summary.Tiles);
        Assert.Equal(0, copied.Summary.Tiles);
    }

    [Fact]
    public void A_processor_uses_float32_for_an_encoder_that_loses_the_made_up_tiles_in_8_bits()
    {
        var file = PathOf("encoders", added.Sha256 + ".json");
        var record = JsonNode.Parse(File.ReadAllText(file))!;
        record["fast8"]!["cosine"] = 0.96;
        File.WriteAllText(file, record.ToJsonString());

        Run(Job);

        Assert.Equal(["float32"], ReadArithmetic(Store));
    }

    [Fact]
    public void A_bag_keeps_its_arithmetic_when_it_gets_its_patient()
    {
        Run(Job);
        File.WriteAllLines(PathOf("table.csv"), ["patient,slide", $"P1,{Path.GetFileName(Directory.GetFiles(Slides).Single())}"]);

        Run(Job with { Table = PathOf("table.csv"), PatientColumn = "patient", SlideColumn = "slide" });

        Assert.Equal("P1", Catalogue().Single().Patient);
        Assert.Equal(["8 bits"], ReadArithmetic(Store));
    }

    [Fact]
    public void A_command_that_has_chosen_another_arithmetic_than_a_new_store_adds_nothing()
    {
        var contract = ExtractionContract.Read(PathOf("contract.json"));
        SlideStore.OpenForWriting(Store, contract, arithmetic: Arithmetic.Float16).Dispose();

        SlideStore.OpenForWriting(Store, contract, arithmetic: Arithmetic.Float32).Dispose();
        Assert.ThrowsCode(ErrorCodes.StoreUnusable, () => SlideStore.OpenForWriting(Store, contract, arithmetic: Arithmetic.EightBits));
    }

    private static SlidesExtracted Run(SlidesJob job) =>
        JobAnswers.Extraction.Read(SlidesHandler.Run("", job, _ => { }, CancellationToken.None))!;

    private static IEnumerable<string> ReadArithmetic(string store) =>
        Directory.GetFiles(SlideStoreFolder.BagsIn(store)).Select(bag => BagFile.ReadHeader(bag).Arithmetic);

    private void AddSlide()
    {
        var next = Directory.GetFiles(PathOf("built", "slides")).Order().First();
        File.Move(next, SlideOf(Path.GetFileName(next)));
    }
}
