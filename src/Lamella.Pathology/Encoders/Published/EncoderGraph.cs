using System.Numerics.Tensors;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>
/// Writes an encoder as a standard ONNX graph with one file of weights beside it. The bytes depend only on the values of the weights, and
/// identify the encoder in contracts: a change to them splits consortia with mixed versions.
/// </summary>
/// <remarks>
/// Lamella writes the graph itself, because PyTorch's exports differ with its version and paths. A faster graph needs a new choice
/// in the contract. In 8 bits each token has its own step, so that a tile's features do not depend on its batch.
/// </remarks>
/// <param name="weights">The file of weights, empty.</param>
internal sealed class EncoderGraph(FileStream weights, EncoderPrecision precision)
{
    /// <summary>The first versions with the fused operator <c>Attention</c>.</summary>
    private const int FormatVersion = 11, OperatorVersion = 23;

    /// <summary>The runtime maps weights into memory, and reads them faster at the start of a cache line.</summary>
    private const int Alignment = 64;

    /// <summary>With weights up to 63, two products fit into 16 bits, so that the runtime may use its faster instructions.</summary>
    private const float FastLevels = 63;

    private const float Levels = 127, Tiny = 1e-20f;
    private const byte Zero = 128;

    private readonly Dictionary<OnnxValue, (OnnxValue Whole, OnnxValue Step)> quantised = [];

    public OnnxGraph Graph { get; } = new();

    /// <summary>Adds weights.</summary>
    public OnnxValue Add<T>(T[] values, params ReadOnlySpan<int> shape)
        where T : unmanaged
    {
        weights.Write(new byte[-weights.Position & (Alignment - 1)]);
        var (offset, bytes) = (weights.Position, values.Length * (long)Marshal.SizeOf<T>());
        weights.Write(MemoryMarshal.AsBytes(values.AsSpan()));
        return Graph.AddTensor<T>(shape, Path.GetFileName(weights.Name), offset, bytes);
    }

    /// <summary>Applies a linear layer to tokens [n, tokens, inputs].</summary>
    /// <param name="weight">[outputs, inputs], as PyTorch has it.</param>
    public OnnxValue Linear(OnnxValue x, ReadOnlySpan<float> weight, float[] bias)
    {
        var (outputs, inputs) = (bias.Length, weight.Length / bias.Length);
        if (precision == EncoderPrecision.Float32)
            return x.MatMul(Add(Transpose(weight, outputs), inputs, outputs)) + Add(bias, outputs);

        // Each output has its own step, and so has each token: a tile's features do not depend on the other tiles of its batch.
        var (whole, steps, row) = (new sbyte[weight.Length], new float[outputs], new float[inputs]);
        var levels = precision == EncoderPrecision.Fast8 ? FastLevels : Levels;
        for (var i = 0; i < outputs; i++)
        {
            var values = weight.Slice(i * inputs, inputs);
            steps[i] = Math.Max(Math.Abs(TensorPrimitives.MaxMagnitude(values)) / levels, Tiny);
            TensorPrimitives.Divide(values, steps[i], row);
            TensorPrimitives.Round<float>(row, row);
            TensorPrimitives.ConvertSaturating<float, sbyte>(row, whole.AsSpan(i * inputs, inputs));
        }

        var (tokens, step) = quantised.TryGetValue(x, out var known) ? known : quantised[x] = Quantise(x, inputs);
        var sums = tokens.Apply("MatMulInteger", Add(Transpose<sbyte>(whole, outputs), inputs, outputs), Scalar(Zero));
        if (precision == EncoderPrecision.Int8)
            return (sums.To<float>() * Add(steps, outputs) * step) + Add(bias, outputs);
        var rows = Graph.Apply("DequantizeLinear", [sums, step], ("axis", 0L)) * Add(steps, outputs);
        var shape = x.CountRows().Above(Numbers(-1, outputs));
        return rows.Apply("Reshape", shape) + Add(bias, outputs);
    }

    /// <summary>Applies a linear layer to tokens [n, tokens, inputs] in which a few channels are far larger than the rest.</summary>
    /// <param name="weight">[outputs, inputs]; it may be overwritten.</param>
    public OnnxValue LinearAfterActivation(OnnxValue x, float[] weight, float[] bias)
    {
        if (precision != EncoderPrecision.Fast8)
            return Linear(x, weight, bias);
        var spread = new ChannelSpread(weight.Length / bias.Length);
        spread.AdaptWeights(weight);
        var groups = x.Reshape(0, -1, spread.Group).MatMul(Add(spread.CreateMatrix(), spread.Group, spread.Group));
        return Linear(groups.Reshape(0, -1, weight.Length / bias.Length), weight, bias);
    }

    /// <summary>Finishes the graph.</summary>
    /// <param name="resize">How tiles of another size are resized.</param>
    public byte[] ToModel(OnnxValue features, int dimension, TileFilter resize)
    {
        Graph.AddOutput("features", features, dimension, rows: null);
        using var bytes = new MemoryStream();
        Graph.ToModel("encoder", FormatVersion, OperatorVersion, [(TileResizer.Key, TileResizer.NameOf(resize))]).WriteTo(bytes);
        return bytes.ToArray();
    }

    public OnnxValue Numbers(params ReadOnlySpan<long> values) => Graph.AddTensor([values.Length], values);

    private OnnxValue Scalar<T>(T value)
        where T : unmanaged => Graph.AddTensor<T>([], [value]);

    private (OnnxValue, OnnxValue) Quantise(OnnxValue x, int channels)
    {
        var step = (x.Apply("Abs").Apply("ReduceMax", Numbers(-1)) * (1 / Levels)) + Tiny;
        if (precision == EncoderPrecision.Int8)
            return ((x / step).Apply("QuantizeLinear", Scalar(1f), Scalar(Zero)), step);

        // With the tokens of all tiles as the rows of one matrix, the conversions apply the steps, which saves two passes over the values.
        var rowSteps = step.Reshape(-1);
        var zeros = Scalar(Zero).Apply("Expand", rowSteps.CountRows());
        return (Graph.Apply("QuantizeLinear", [x.Reshape(-1, channels), rowSteps, zeros], ("axis", 0L)), rowSteps);
    }

    private static T[] Transpose<T>(ReadOnlySpan<T> matrix, int rows)
    {
        const int Block = 32;
        var (turned, columns) = (new T[matrix.Length], matrix.Length / rows);
        for (var first = 0; first < rows; first += Block)
        {
            for (var column = 0; column < columns; column++)
            {
                for (var row = first; row < Math.Min(rows, first + Block); row++)
                    turned[(column * rows) + row] = matrix[(row * columns) + column];
            }
        }

        return turned;
    }
}
