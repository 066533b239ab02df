using System.Runtime.CompilerServices;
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

    /// <summary>The outputs whose weights are rounded together, because they share a cache line.</summary>
    private const int Strip = 16;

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

        var whole = new byte[Inputs * Outputs];
        foreach (var (place, part) in parts.Index())
            Round(part, place * PartWidth, whole);
        session = OnnxSession.Open(OnnxGraph.CreateProduct(whole, Inputs, Outputs, Zero), threads: 1, memoryArena: false);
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
        SignalStack.Enlarge();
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
    /// <param name="whole">The signed bytes [inputs, outputs] of all parts.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Round(StoredLayer part, int first, Span<byte> whole)
    {
        var width = part.Outputs;
        var inputs = part.Inputs;
        using var weights = new Scratch<float>(part.Weights.Count);
        part.Weights.Read(weights.Span);
        part.Bias.CopyTo(new Span<float>(Bias + first, width));

        using var work = new AlignedMemory();
        var rows = work.Allocate(Strip * Inputs);
        var bytes = (byte*)work.Allocate(Strip * Inputs / sizeof(float));
        for (var start = 0; start < width; start += Strip)
        {
            var count = Math.Min(Strip, width - start);
            for (var input = 0; input < inputs; input++)
            {
                var source = weights.Span.Slice((input * width) + start, count);
                for (var row = 0; row < source.Length; row++)
                    rows[(row * Inputs) + input] = source[row];
            }

            // Tokens and weights are both spread, so their products grow by the size of a group. The signs clear the padding.
            for (var row = 0; row < count; row++)
            {
                var step = RowRounding<Lanes128>.Round(this, rows + (row * Inputs), Levels, (float*)(bytes + (row * Inputs)));
                Steps[first + start + row] = step * Distance / Inputs;
            }

            for (var input = 0; input < Inputs; input++)
            {
                var target = whole.Slice((input * Outputs) + first + start, count);
                for (var row = 0; row < target.Length; row++)
                    target[row] = unchecked((byte)(bytes[(row * Inputs) + input] - Zero));
            }
        }
    }
}
