using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Reads the nodes and tensors of a model that Lamella has written. Numbers of fields are those of onnx.proto.</summary>
/// <param name="folder">The folder of its file of weights.</param>
internal sealed class StoredGraph(byte[] model, string folder)
{
    private const int GraphField = 7, NodeField = 1, TensorField = 5, InputField = 11, OutputField = 12, MetadataField = 14;

    private readonly StoredMessage whole = new(model);

    public List<StoredNode> Nodes => field ??= [.. Graph.List(NodeField).Select(node => new StoredNode(node))];

    public Dictionary<string, string> Metadata =>
        whole.List(MetadataField).ToDictionary(entry => entry.ReadText(1), entry => entry.ReadText(2));

    private StoredMessage Graph => field ??= whole.List(GraphField).Single();

    private Dictionary<string, StoredMessage> Tensors => field ??= Graph.List(TensorField).ToDictionary(tensor => tensor.ReadText(8));

    public StoredFloats FindTensor(string name)
    {
        var place = Tensors[name].List(13).ToDictionary(entry => entry.ReadText(1), entry => entry.ReadText(2));
        var count = long.Parse(place["length"]) / sizeof(float);
        return new StoredFloats(Path.Combine(folder, place["location"]), long.Parse(place["offset"]), (int)count);
    }

    /// <summary>Gets a model of the first nodes.</summary>
    public byte[] CutStart(int count)
    {
        var output = new ProtobufMessage().Add(1, Nodes[count].Inputs[0]).Add(2, DescribeTokens(width: null));
        return Cut(Nodes[..count], new ProtobufMessage().Add(InputField, Graph.List(InputField).Single().Bytes).Add(OutputField, output));
    }

    /// <summary>Gets a model of the nodes after some first ones. It takes tokens [n, tokens, width].</summary>
    public byte[] CutEnd(int skipped, int width)
    {
        var input = new ProtobufMessage().Add(1, Nodes[skipped - 1].Output).Add(2, DescribeTokens(width));
        return Cut(Nodes[skipped..], new ProtobufMessage().Add(InputField, input).Add(OutputField, Graph.List(OutputField).Single().Bytes));
    }

    private static ProtobufMessage DescribeTokens(int? width)
    {
        var last = width is { } known ? new ProtobufMessage().Add(1, known) : new ProtobufMessage();
        var shape = new ProtobufMessage().Add(1, new ProtobufMessage()).Add(1, new ProtobufMessage()).Add(1, last);
        return new ProtobufMessage().Add(1, new ProtobufMessage().Add(1, OnnxGraph.TypeOf<float>()).Add(2, shape));
    }

    /// <param name="graph">The input and the output.</param>
    private byte[] Cut(List<StoredNode> nodes, ProtobufMessage graph)
    {
        foreach (var node in nodes)
            graph.Add(NodeField, node.Message.Bytes);
        foreach (var name in nodes.SelectMany(node => node.Inputs).Intersect(Tensors.Keys))
            graph.Add(TensorField, Tensors[name].Bytes);

        // The version, the operators and the metadata stay.
        var cut = new ProtobufMessage().Add(1, whole.ReadInteger(1)).Add(GraphField, graph.Add(2, "part"));
        foreach (var field in (int[])[8, MetadataField])
            whole.List(field).ForEach(kept => cut.Add(field, kept.Bytes));
        return cut.ToArray();
    }
}

internal sealed record StoredNode(StoredMessage Message)
{
    public string Operation { get; } = Message.ReadText(4);

    public List<string> Inputs => Message.List(1).ConvertAll(name => Encoding.UTF8.GetString(name.Bytes));

    public string Output => Message.ReadText(2);

    public long ReadInteger(string attribute) => Find(attribute).ReadInteger(3);

    public float ReadFloat(string attribute) => BitConverter.ToSingle(Find(attribute).List(2).Single().Bytes);

    private StoredMessage Find(string attribute) => Message.List(5).Single(found => found.ReadText(1) == attribute);
}

/// <summary>Floats in a file of weights.</summary>
internal sealed record StoredFloats(string File, long Offset, int Count)
{
    public float[] Read()
    {
        var values = new float[Count];
        Read(values);
        return values;
    }

    public void Read(Span<float> values)
    {
        using var file = System.IO.File.OpenRead(File);
        file.Position = Offset;
        file.ReadExactly(MemoryMarshal.AsBytes(values[..Count]));
    }
}

/// <summary>A message of protobuf that is known to be valid.</summary>
internal sealed record StoredMessage(byte[] Bytes)
{
    public List<StoredMessage> List(int field)
    {
        var found = new List<StoredMessage>();
        var reader = new WireReader(Bytes);
        while (reader.TryField(out var number, out var value, out var content))
        {
            if (number == field)
                found.Add(new StoredMessage(value == 0 ? [.. content] : BitConverter.GetBytes(value)));
        }

        return found;
    }

    public string ReadText(int field) => Encoding.UTF8.GetString(List(field).Single().Bytes);

    /// <summary>Reads a number other than 0.</summary>
    public long ReadInteger(int field) => BitConverter.ToInt64(List(field).Single().Bytes);
}
