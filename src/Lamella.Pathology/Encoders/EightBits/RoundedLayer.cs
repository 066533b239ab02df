using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace Lamella.Pathology;

/// <summary>
/// A linear layer in 8 bits, whose product ONNX Runtime computes. Each output has its own step, and so has each token, so a tile's
/// features do not depend on its batch. Several layers with the same input are joined as parts of one product.
/// </summary>
internal sealed unsafe class RoundedLayer : IDisposable
{
    /// <summary>The byte that stands for 0 in a token.</summary>
    public const byte Zero = 128;

    /// <summary>Keeps a step above 0.</summary>
    public const float Tiny = 1e-20f;

    /// <summary>With weights up to 64, two products fit into 16 bits, so that the runtime may use its faster instructions.</summary>
    private const float Levels = 64;

    private static readonly string[] InputNames = ["tokens"], OutputNames = ["sums"];

    private readonly AlignedMemory memory = new();
    private readonly InferenceSession session;
    private readonly RunOptions run;

    public RoundedLayer(params StoredLayer[] parts)
    {
        Inputs = AlignedMemory.RoundUp(parts[0].Inputs, ChannelSpread.Unit);
        PartWidth = AlignedMemory.RoundUp(parts[0].Outputs, ChannelSpread.Unit);
        Outputs = parts.Length * PartWidth;
        Distance = ChannelSpread.GetDistance(Inputs);
        Signs = memory.Copy(ChannelSpread.CreateSigns(parts[0].Inputs), Inputs);
        Steps = memory.Allocate(Outputs);
        Bias = memory.Allocate(Outputs);

        using var whole = new Scratch<byte>(Inputs * Outputs);
        whole.Span.Clear();
        foreach (var (place, part) in parts.Index())
            Round(part, place * PartWidth, MemoryMarshal.Cast<byte, sbyte>(whole.Span));
        session = OnnxSession.Open(OnnxGraph.CreateProduct(whole.Span.ToArray(), Inputs, Outputs, Zero), threads: 1, memoryArena: false);
        run = new RunOptions();
    }

    /// <summary>Gets the number of inputs, padded with zeros.</summary>
    public int Inputs { get; }

    /// <summary>Gets the padded outputs of each part.</summary>
    public int PartWidth { get; }

    public int Outputs { get; }

    /// <inheritdoc cref="ChannelSpread.GetDistance"/>
    public int Distance { get; }

    /// <summary>Gets the sign of each input, which is 0 in the padding.</summary>
    public float* Signs { get; }

    public float* Steps { get; }

    public float* Bias { get; }

    /// <summary>Multiplies rounded tokens [rows, inputs] into integer sums [rows, outputs].</summary>
    public void Multiply(float* tokens, int rows, float* sums)
    {
        using var input = Wrap(TensorElementType.UInt8, tokens, rows, Inputs, sizeof(byte));
        using var output = Wrap(TensorElementType.Int32, sums, rows, Outputs, sizeof(int));
        session.Run(run, InputNames, [input], OutputNames, [output]);
    }

    public void Dispose()
    {
        session.Dispose();
        run.Dispose();
        memory.Dispose();
    }

    private static OrtValue Wrap(TensorElementType type, float* values, long rows, long columns, int size) =>
        OrtValue.CreateTensorValueWithData(OrtMemoryInfo.DefaultInstance, type, [rows, columns], (nint)values, rows * columns * size);

    /// <param name="first">The part's first output.</param>
    private void Round(StoredLayer part, int first, Span<sbyte> whole)
    {
        var width = part.Outputs;
        using var scratch = new Scratch<float>(Inputs * width);
        var weights = scratch.Span;
        part.Weights.Read(weights);
        weights[part.Weights.Count..].Clear();
        for (var input = 0; input < part.Inputs; input++)
            TensorPrimitives.Multiply(weights.Slice(input * width, width), Signs[input], weights.Slice(input * width, width));
        ChannelSpread.AdaptWeights(weights, Inputs);

        var steps = new Span<float>(Steps + first, width);
        steps.Fill(Tiny);
        for (var input = 0; input < Inputs; input++)
            TensorPrimitives.MaxMagnitude(steps, weights.Slice(input * width, width), steps);
        TensorPrimitives.Abs<float>(steps, steps);
        TensorPrimitives.Divide(steps, Levels, steps);

        // A token's bytes take a channel from each of its quarters in turn.
        var quarter = Inputs / 4;
        for (var input = 0; input < Inputs; input++)
        {
            var row = weights.Slice(input * width, width);
            var place = (4 * (input % quarter)) + (input / quarter);
            TensorPrimitives.Divide(row, steps, row);
            TensorPrimitives.Round<float>(row, row);
            TensorPrimitives.ConvertSaturating<float, sbyte>(row, whole.Slice((place * Outputs) + first, width));
        }

        TensorPrimitives.Multiply(steps, (float)Distance / Inputs, steps);
        part.Bias.CopyTo(new Span<float>(Bias + first, width));
    }
}
