using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>
/// Writes an encoder as a standard ONNX graph with one file of weights beside it. The bytes depend only on the values of the weights, and
/// identify the encoder in contracts: a change to them splits consortia with mixed versions.
/// </summary>
/// <remarks>Lamella writes the graph itself, because PyTorch's exports differ with its version and paths.</remarks>
/// <param name="weights">The file of weights, empty.</param>
internal sealed class EncoderGraph(FileStream weights)
{
    /// <summary>The first versions with the fused operator <c>Attention</c>.</summary>
    private const int FormatVersion = 11, OperatorVersion = 23;

    /// <summary>The runtime maps weights into memory, and reads them faster at the start of a cache line.</summary>
    private const int Alignment = 64;

    public OnnxGraph Graph { get; } = new();

    /// <summary>Adds weights.</summary>
    public OnnxValue Add<T>(ReadOnlySpan<T> values, params ReadOnlySpan<int> shape)
        where T : unmanaged
    {
        weights.Write(new byte[-weights.Position & (Alignment - 1)]);
        var (offset, bytes) = (weights.Position, values.Length * (long)Marshal.SizeOf<T>());
        weights.Write(MemoryMarshal.AsBytes(values));
        return Graph.AddTensor<T>(shape, Path.GetFileName(weights.Name), offset, bytes);
    }

    /// <summary>Applies a linear layer to tokens [n, tokens, inputs].</summary>
    /// <param name="weight">[outputs, inputs], as PyTorch has it.</param>
    public OnnxValue Linear(OnnxValue x, ReadOnlySpan<float> weight, float[] bias)
    {
        var outputs = bias.Length;
        return x.MatMul(Add(Transpose(weight, outputs), weight.Length / outputs, outputs)) + Add(bias, outputs);
    }

    /// <summary>Finishes the graph.</summary>
    /// <param name="resize">How tiles of another size are resized.</param>
    public byte[] ToModel(OnnxValue features, int dimension, TileFilter resize)
    {
        Graph.AddOutput("features", features, dimension, rows: null);
        return Graph.ToModel("encoder", FormatVersion, OperatorVersion, [(TileResizer.Key, TileResizer.NameOf(resize))]).ToArray();
    }

    public OnnxValue Numbers(params ReadOnlySpan<long> values) => Graph.AddTensor([values.Length], values);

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
