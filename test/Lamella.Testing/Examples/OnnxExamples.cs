using System.Runtime.InteropServices;
using static Lamella.Testing.OnnxWire;

namespace Lamella.Testing;

/// <summary>The smallest ONNX models (onnx.proto3 names the numbers of the fields).</summary>
internal static class OnnxExamples
{
    /// <summary>Any n, 3 channels, any height and width.</summary>
    public static readonly int[] Tiles = [-1, 3, -1, -1];

    /// <summary>A model whose output is its float input of the given shape (-1: any).</summary>
    public static byte[] Identity(int[] shape) => Model(Graph(shape, [Node("Identity", "x", "y")]));

    /// <summary>A valid encoder: the mean of each channel times a weight from an initializer, [n, 3, 1, 1].</summary>
    public static byte[] ChannelMeans(int[]? shape = null, float[]? weights = null) => Model(ChannelMeansGraph(shape, weights));

    /// <summary>The model of <see cref="ChannelMeans"/> with halves as input, weights and output.</summary>
    public static byte[] HalfChannelMeans()
    {
        const int half = 10;
        Half[] weights = [(Half)1, (Half)2, (Half)3];
        return Model([.. Field(1, Node("GlobalAveragePool", "x", "m")), .. Field(1, Node("Mul", "m", "w", "y")), .. Text(2, "g"),
            .. Field(5, [.. new long[] { 1, 3, 1, 1 }.SelectMany(side => Varint(1, side)), .. Varint(2, half), .. Text(8, "w"),
                .. Field(9, MemoryMarshal.AsBytes<Half>(weights).ToArray())]),
            .. Field(11, Value("x", Tiles, half)), .. Field(12, Value("y", Tiles, half))]);
    }

    /// <summary>Channel means by a model that needs n^24 numbers for n tiles: 64 MB for two, more than any machine has for four.</summary>
    public static byte[] HungryChannelMeans() => Model(Graph(Tiles,
    [
        [.. Node("Shape", "x", "n1"), .. Field(5, [.. Text(1, "end"), .. Varint(3, 1), .. Varint(20, 2)])],
        Node("Mul", "n1", "n1", "n2"), Node("Mul", "n2", "n2", "n4"), Node("Mul", "n4", "n4", "n8"), Node("Mul", "n8", "n8", "n16"),
        Node("Mul", "n16", "n8", "n24"), Node("ConstantOfShape", "n24", "zeros"), Node("ReduceMax", "zeros", "zero"),
        Node("GlobalAveragePool", "x", "m"), Node("Add", "m", "zero", "y"),
    ]), opset: 15);

    /// <summary>The graph of <see cref="ChannelMeans"/> with fields added to it.</summary>
    public static byte[] ChannelMeansGraph(int[]? shape = null, float[]? weights = null, params byte[] more) => Graph(
        shape ?? Tiles,
        [Node("GlobalAveragePool", "x", "m"), Node("Mul", "m", "w", "y")],
        [.. Field(5, Tensor("w", [1, 3, 1, 1], weights ?? [1, 2, 3])), .. more]);

    /// <summary>An encoder for tiles of one side that returns a number of features, all zero.</summary>
    public static byte[] Zeros(int side, int features) => Model(Graph(
        [-1, 3, side, side],
        [Node("GlobalAveragePool", "x", "m"), Node("Conv", "m", "w", "y")],
        Field(5, Tensor("w", [features, 3, 1, 1], new float[features * 3]))));

    /// <summary>The model of <see cref="ChannelMeans"/> with its weights in another file.</summary>
    /// <param name="place">Where they are: <see cref="Place"/>.</param>
    public static byte[] ChannelMeansBeside(byte[] place) => Model(Graph(
        Tiles,
        [Node("GlobalAveragePool", "x", "m"), Node("Mul", "m", "w", "y")],
        Field(5, [.. new long[] { 1, 3, 1, 1 }.SelectMany(side => Varint(1, side)), .. Varint(2, 1), .. Text(8, "w"), .. place,
            .. Varint(14, 1)])));

    /// <summary>The entries that name a tensor's file and its bytes there; null: not given.</summary>
    public static byte[] Place(string name, long? offset = null, long? length = null) =>
    [
        .. Field(13, [.. Text(1, "location"), .. Text(2, name)]),
        .. offset is { } start ? Field(13, [.. Text(1, "offset"), .. Text(2, $"{start}")]) : [],
        .. length is { } bytes ? Field(13, [.. Text(1, "length"), .. Text(2, $"{bytes}")]) : [],
    ];

    /// <summary>A model with an IR version, an operator set and fields added.</summary>
    public static byte[] Model(byte[] graph, long ir = 8, long opset = 13, params byte[] more) =>
        [.. Varint(1, ir), .. Field(7, graph), .. Field(8, Varint(2, opset)), .. more];

    /// <summary>A graph from x to y of one shape, with fields added.</summary>
    public static byte[] Graph(int[] shape, byte[][] nodes, params byte[] more) =>
        [.. nodes.SelectMany(node => Field(1, node)), .. Text(2, "g"), .. more, .. Field(11, Value("x", shape)),
            .. Field(12, Value("y", shape.Length == 4 ? Tiles : shape))];

    /// <summary>A node; the last name is its output.</summary>
    public static byte[] Node(string operation, params string[] names) =>
        [.. names[..^1].SelectMany(name => Text(1, name)), .. Text(2, names[^1]), .. Text(4, operation)];

    /// <summary>A tensor of floats as raw bytes, with fields added.</summary>
    public static byte[] Tensor(string name, long[] shape, float[] values, params byte[] more) =>
        [.. shape.SelectMany(side => Varint(1, side)), .. Varint(2, 1), .. Text(8, name),
            .. Field(9, MemoryMarshal.AsBytes<float>(values).ToArray()), .. more];

    /// <summary>A graph inside the attribute of a node, as many times as asked.</summary>
    public static byte[] Nested(int levels, byte[] innermost)
    {
        var graph = innermost;
        for (var level = 0; level < levels; level++)
            graph = Field(1, [.. Text(4, "If"), .. Field(5, [.. Text(1, "then_branch"), .. Field(6, graph)])]);
        return graph;
    }

    private static byte[] Value(string name, int[] shape, int type = 1) =>
        [.. Text(1, name), .. Field(2, Field(1, [.. Varint(1, type), .. Field(2, [.. shape.SelectMany(Side)])]))];

    private static byte[] Side(int side, int index) => Field(1, side < 0 ? Text(2, "n" + index) : Varint(1, side));
}
