namespace Lamella.Pathology;

/// <summary>Builds a ResNet of bottleneck blocks, such as ResNet-50, up to its average pooling.</summary>
/// <param name="isTimm">Whether tensors are named as by timm and torchvision, or else as by transformers.</param>
internal sealed class ResNetGraph(EncoderGraph encoder, PublishedTensors tensors, bool isTimm)
{
    public const int Side = 224;
    private const int AllStages = 4, Stem = 64, Expansion = 4;
    private const float Epsilon = 1e-5f;

    /// <summary>Gets or sets the stages that are used.</summary>
    public int Stages { get; set; } = AllStages;

    public int Dimension => (Stem << (Stages - 1)) * Expansion;

    /// <summary>Gets the number of blocks of all stages.</summary>
    public int Blocks => Enumerable.Range(0, Stages).Sum(stage => tensors.Count(StageName(stage)));

    /// <summary>Recognises the tensors; null if they are of no ResNet.</summary>
    public static ResNetGraph? Find(EncoderGraph encoder, PublishedTensors tensors) =>
        tensors.TryAnchor("layer1.0.conv1.weight") ? new(encoder, tensors, isTimm: true)
        : tensors.TryAnchor("embedder.embedder.convolution.weight") ? new(encoder, tensors, isTimm: false) : null;

    public OnnxValue Apply(OnnxValue tiles)
    {
        var x = Convolve(tiles, isTimm ? ("conv1", "bn1") : Pair("embedder.embedder"), 3, Stem, kernel: 7, stride: 2).Apply("Relu");
        x = encoder.Graph.Apply("MaxPool", [x], ("kernel_shape", Twice(3)), ("strides", Twice(2)), ("pads", new long[] { 1, 1, 1, 1 }));
        for (var (stage, channels) = (0, Stem); stage < Stages; stage++)
        {
            for (var i = 0; i < tensors.Count(StageName(stage)); i++, channels = (Stem << stage) * Expansion)
                x = Block(x, $"{StageName(stage)}{i}.", channels, Stem << stage, stride: stage > 0 && i == 0 ? 2 : 1);
        }

        for (var stage = Stages; stage < AllStages; stage++)
            tensors.Ignore(StageName(stage));
        return x.Apply("GlobalAveragePool").Reshape(-1, Dimension);
    }

    private string StageName(int stage) => isTimm ? $"layer{stage + 1}." : $"encoder.stages.{stage}.layers.";

    private OnnxValue Block(OnnxValue x, string block, int inputs, int inner, int stride)
    {
        (string, string) Layer(int i) => isTimm ? ($"{block}conv{i + 1}", $"{block}bn{i + 1}") : Pair($"{block}layer.{i}");
        var y = Convolve(x, Layer(0), inputs, inner, kernel: 1, stride: 1).Apply("Relu");
        y = Convolve(y, Layer(1), inner, inner, kernel: 3, stride).Apply("Relu");
        y = Convolve(y, Layer(2), inner, Expansion * inner, kernel: 1, stride: 1);
        var shortcut = isTimm ? (block + "downsample.0", block + "downsample.1") : Pair(block + "shortcut");
        return (y + (inputs == Expansion * inner ? x : Convolve(x, shortcut, inputs, Expansion * inner, kernel: 1, stride))).Apply("Relu");
    }

    private OnnxValue Convolve(OnnxValue x, (string Convolution, string Norm) layer, int inputs, int outputs, int kernel, int stride)
    {
        int[] shape = [outputs, inputs, kernel, kernel];
        OnnxValue Norm(string part) => encoder.Add(tensors.Take($"{layer.Norm}.{part}", outputs), outputs);
        var y = encoder.Graph.Apply("Conv", [x, encoder.Add(tensors.Take(layer.Convolution + ".weight", shape), shape)],
            ("strides", Twice(stride)), ("pads", (long[])[.. Twice(kernel / 2), .. Twice(kernel / 2)]));
        return encoder.Graph.Apply("BatchNormalization", [y, Norm("weight"), Norm("bias"), Norm("running_mean"), Norm("running_var")],
            ("epsilon", Epsilon));
    }

    private static (string, string) Pair(string layer) => (layer + ".convolution", layer + ".normalization");

    private static long[] Twice(int value) => [value, value];
}
