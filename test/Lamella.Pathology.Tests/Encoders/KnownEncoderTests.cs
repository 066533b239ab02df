namespace Lamella.Pathology.Tests;

public sealed class KnownEncoderTests : FolderTests
{
    private readonly EncoderRegistry registry;

    public KnownEncoderTests() => registry = new EncoderRegistry(PathOf("encoders"));

    [Fact]
    public void A_file_like_the_published_model_gets_its_scaling()
    {
        foreach (var known in KnownEncoder.All)
        {
            var own = new EncoderRegistry(PathOf(known.Name));
            var file = Save(known.InputSide, known.Dimension, "model.onnx");
            var added = own.Add(file, "MIT", like: KnownEncoder.Find(known.Name.ToLowerInvariant())).Encoder;
            Assert.Equal((known.Name, known.Scaling), (added.Like, added.Scaling));
            Assert.Equal(added, own.Find("model"));
        }
    }

    [Fact]
    public void A_model_with_its_own_scaling_keeps_it()
    {
        var file = Save(224, 1536, "own.onnx");
        Assert.Equal(InputScaling.Raw, registry.Add(file, "MIT", null, InputScaling.Raw, KnownEncoder.Find("H-optimus-1")).Encoder.Scaling);
    }

    [Theory]
    [InlineData(224, 1280, "1280 features instead of 2560")]
    [InlineData(256, 2560, "256 px instead of 224 px")]
    [InlineData(-1, 2560, "any side instead of 224 px")]
    public void Another_input_or_output_is_refused_with_both_figures(int side, int features, string difference)
    {
        var fault = Assert.Throws<LamellaException>(() => registry.Add(Save(side, features, "m.onnx"), "MIT",
            like: KnownEncoder.Find("Virchow2")));
        Assert.Equal(ErrorCodes.EncoderRefused, fault.Code);
        Assert.Contains(difference, fault.Fault);
        Assert.Empty(registry.List());
    }

    [Fact]
    public void An_unknown_model() => Assert.ThrowsCode(ErrorCodes.UsageWrong, () => KnownEncoder.Find("UNI3"));

    [Theory]
    [InlineData(InputScaling.Raw, 255, 0, 128)]
    [InlineData(InputScaling.Unit, 1, 0, 0.50196)]
    [InlineData(InputScaling.ImageNet, 2.2489, -2.0357, 0.42649)]
    [InlineData(InputScaling.HOptimus, 1.38179, -2.51493, -1.13598)]
    [InlineData(InputScaling.Clip, 1.93034, -1.75210, 0.33995)]
    internal void Scalings_by_hand(InputScaling scaling, double redOf255, double greenOf0, double blueOf128)
    {
        var scale = PixelScale.Of(scaling);
        Assert.Equal(redOf255, scale.Table(0)[255], 1e-4);
        Assert.Equal(greenOf0, scale.Table(1)[0], 1e-4);
        Assert.Equal(blueOf128, scale.Table(2)[128], 1e-4);
    }

    private string Save(int side, int features, string name)
    {
        File.WriteAllBytes(PathOf(name), OnnxExamples.Zeros(side, features));
        return PathOf(name);
    }
}
