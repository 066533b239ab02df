using System.Runtime.InteropServices;

namespace Lamella.Storage;

/// <summary>Builds a graph in the ONNX format, node by node. Numbers of fields and types are those of onnx.proto.</summary>
internal sealed class OnnxGraph
{
    /// <summary>The domain of ONNX Runtime's own operators.</summary>
    private const string FusedDomain = "com.microsoft";

    private readonly ProtobufMessage tensors = new(), inputs = new(), outputs = new();
    private ProtobufMessage nodes = new();
    private int valueCount;
    private bool hasFusedNodes;

    /// <summary>Gets what stands for an output that is not wanted.</summary>
    public OnnxValue Nothing => new(this, "");

    /// <summary>Creates a model of one product: bytes [n, inputs] around a zero, times whole weights [inputs, outputs].</summary>
    public static byte[] CreateProduct(ReadOnlyMemory<byte> weights, int inputs, int outputs, byte zero)
    {
        var graph = new OnnxGraph();
        graph.inputs.Add(11, Describe<byte>("tokens", rows: null, inputs));
        graph.outputs.Add(12, Describe<int>("sums", rows: null, outputs));
        graph.tensors.Add(5, Tensor<sbyte>([inputs, outputs], "weights").Add(9, weights));
        var node = new ProtobufMessage().Add(1, "tokens").Add(1, "weights").Add(1, graph.AddTensor<byte>([], [zero]).Name);
        graph.nodes.Add(1, node.Add(2, "sums").Add(4, "MatMulInteger"));
        return graph.ToModel("product", format: 8, operators: 17, []).ToArray();
    }

    /// <summary>Adds an input of floats.</summary>
    /// <param name="rows">Number of rows; null: any.</param>
    /// <param name="sides">Extents of each row.</param>
    public OnnxValue AddInput(string name, int? rows, params ReadOnlySpan<int> sides) => AddInput<float>(name, rows, sides);

    /// <summary>Adds an input of any type.</summary>
    public OnnxValue AddInput<T>(string name, int? rows, params ReadOnlySpan<int> sides)
    {
        inputs.Add(11, Describe<T>(name, rows, sides));
        return new OnnxValue(this, name);
    }

    /// <summary>Makes a value of floats an output.</summary>
    /// <param name="rows">Number of rows; null: any.</param>
    public void AddOutput(string name, OnnxValue value, int columns, int? rows = 1)
    {
        nodes.Add(1, new ProtobufMessage().Add(1, value.Name).Add(2, name).Add(4, "Identity"));
        outputs.Add(12, Describe<float>(name, rows, columns));
    }

    /// <summary>Adds a tensor with its values.</summary>
    /// <param name="name">Name in the file; null: a number.</param>
    public OnnxValue AddTensor<T>(ReadOnlySpan<int> shape, ReadOnlySpan<T> values, string? name = null)
        where T : unmanaged
    {
        name ??= NextName();
        tensors.Add(5, Tensor<T>(shape, name).Add(9, MemoryMarshal.AsBytes(values).ToArray()));
        return new OnnxValue(this, name);
    }

    /// <summary>Adds a tensor whose values are in a file beside the model.</summary>
    public OnnxValue AddTensor<T>(ReadOnlySpan<int> shape, string file, long offset, long bytes)
    {
        var name = NextName();
        tensors.Add(5, Tensor<T>(shape, name).Add(13, Entry("location", file)).Add(13, Entry("offset", $"{offset}"))
            .Add(13, Entry("length", $"{bytes}")).Add(14, 1));
        return new OnnxValue(this, name);
    }

    /// <summary>Adds a node with one output.</summary>
    public OnnxValue Apply(string operation, ReadOnlySpan<OnnxValue> inputs, params ReadOnlySpan<(string Name, object Value)> attributes) =>
        Apply(operation, 1, inputs, attributes)[0];

    /// <summary>Adds a node with several outputs.</summary>
    public OnnxValue[] Apply(string operation, int outputs, ReadOnlySpan<OnnxValue> inputs,
        params ReadOnlySpan<(string Name, object Value)> attributes)
    {
        var values = new OnnxValue[outputs];
        foreach (ref var value in values.AsSpan())
            value = CreateValue();
        nodes.Add(1, Node(operation, inputs, values, attributes));
        return values;
    }

    /// <summary>Adds one of ONNX Runtime's fused operators, with one output.</summary>
    public OnnxValue ApplyFused(string operation, ReadOnlySpan<OnnxValue> inputs,
        params ReadOnlySpan<(string Name, object Value)> attributes)
    {
        var output = CreateValue();
        ApplyFused(operation, inputs, [output], attributes);
        return output;
    }

    /// <summary>Adds one of ONNX Runtime's fused operators, which fills the given outputs.</summary>
    public void ApplyFused(string operation, ReadOnlySpan<OnnxValue> inputs, ReadOnlySpan<OnnxValue> outputs,
        params ReadOnlySpan<(string Name, object Value)> attributes)
    {
        hasFusedNodes = true;
        nodes.Add(1, Node(operation, inputs, outputs, attributes).Add(7, FusedDomain));
    }

    /// <summary>Names a value that a later node fills.</summary>
    public OnnxValue CreateValue() => new(this, NextName());

    /// <summary>Computes one of two values.</summary>
    public OnnxValue If(OnnxValue condition, Func<OnnxValue> then, Func<OnnxValue> otherwise) =>
        Apply("If", [condition], ("then_branch", Branch(then)), ("else_branch", Branch(otherwise)));

    /// <summary>Gets the number of an element type.</summary>
    public static long TypeOf<T>() => Type.GetTypeCode(typeof(T)) switch
    {
        TypeCode.Single => 1,
        TypeCode.Byte => 2,
        TypeCode.SByte => 3,
        TypeCode.Int32 => 6,
        TypeCode.Int64 => 7,
        TypeCode.Double => 11,
        _ when typeof(T) == typeof(Half) => 10,
        _ when typeof(T) == typeof(System.Numerics.BFloat16) => 16,
        _ => throw new ArgumentException($"No tensor of {typeof(T).Name}."),
    };

    /// <summary>Gets the whole file.</summary>
    /// <param name="format">Version of the format.</param>
    /// <param name="operators">Version of the standard operators.</param>
    public ProtobufMessage ToModel(string name, int format, int operators, IEnumerable<(string Key, string Value)> metadata)
    {
        var graph = new ProtobufMessage().Append(nodes).Add(2, name).Append(tensors).Append(inputs).Append(outputs);
        var model = new ProtobufMessage().Add(1, format).Add(2, "Lamella").Add(7, graph).Add(8, new ProtobufMessage().Add(2, operators));
        if (hasFusedNodes)
            model.Add(8, new ProtobufMessage().Add(1, FusedDomain).Add(2, 1));
        foreach (var (key, value) in metadata)
            model.Add(14, Entry(key, value));
        return model;
    }

    private static ProtobufMessage Node(string operation, ReadOnlySpan<OnnxValue> inputs, ReadOnlySpan<OnnxValue> outputs,
        ReadOnlySpan<(string Name, object Value)> attributes)
    {
        var node = new ProtobufMessage();
        foreach (var input in inputs)
            node.Add(1, input.Name);
        foreach (var output in outputs)
            node.Add(2, output.Name);
        node.Add(4, operation);
        foreach (var (name, value) in attributes)
            node.Add(5, Attribute(name, value));
        return node;
    }

    private static ProtobufMessage Entry(string key, string value) => new ProtobufMessage().Add(1, key).Add(2, value);

    private static ProtobufMessage Tensor<T>(ReadOnlySpan<int> shape, string name)
    {
        var tensor = new ProtobufMessage();
        foreach (var extent in shape)
            tensor.Add(1, extent);
        return tensor.Add(2, TypeOf<T>()).Add(8, name);
    }

    private string NextName() => $"v{++valueCount}";

    /// <summary>Builds a graph that may use all values so far.</summary>
    private ProtobufMessage Branch(Func<OnnxValue> build)
    {
        var outer = nodes;
        nodes = new ProtobufMessage();
        var result = build();
        var graph = new ProtobufMessage().Append(nodes).Add(2, "branch").Add(12, new ProtobufMessage().Add(1, result.Name));
        nodes = outer;
        return graph;
    }

    private static ProtobufMessage Attribute(string name, object value)
    {
        var attribute = new ProtobufMessage().Add(1, name);
        switch (value)
        {
            case float number:
                return attribute.Add(2, number).Add(20, 1);
            case long number:
                return attribute.Add(3, number).Add(20, 2);
            case ProtobufMessage graph:
                return attribute.Add(6, graph).Add(20, 5);
            default:
                foreach (var number in (long[])value)
                    attribute.Add(8, number);
                return attribute.Add(20, 7);
        }
    }

    private static ProtobufMessage Describe<T>(string name, int? rows, params ReadOnlySpan<int> sides)
    {
        var first = rows is { } count ? new ProtobufMessage().Add(1, count) : new ProtobufMessage().Add(2, "n");
        var shape = new ProtobufMessage().Add(1, first);
        foreach (var side in sides)
            shape.Add(1, new ProtobufMessage().Add(1, side));
        var type = new ProtobufMessage().Add(1, new ProtobufMessage().Add(1, TypeOf<T>()).Add(2, shape));
        return new ProtobufMessage().Add(1, name).Add(2, type);
    }
}
