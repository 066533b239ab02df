namespace Lamella.Pathology;

/// <summary>
/// Takes apart the graph that <see cref="VitGraph"/> has written, whose bytes never change. So an encoder needs no further file for 8 bits
/// or for GPUs, and a better arithmetic serves every encoder that is already registered.
/// </summary>
internal sealed class StoredVit
{
    private readonly StoredGraph graph;
    private readonly string path;
    private int next;

    /// <param name="model">A model that <see cref="OnnxGuard"/> has accepted.</param>
    /// <exception cref="LamellaException">Lamella has not written it from a vision transformer.</exception>
    public StoredVit(byte[] model, string path)
    {
        this.path = path;
        graph = new StoredGraph(model, Folder);
        next = graph.Nodes.FindIndex(node => node.Operation == "LayerNormalization");
        var blocks = graph.Nodes.Count(node => node.Operation == "Attention");
        if (next < 1 || blocks == 0)
            throw Refuse();

        var first = next;
        Blocks = [.. Enumerable.Range(0, blocks).Select(_ => ReadBlock())];
        Width = Blocks[0].Output.Outputs;
        Embedding = graph.CutStart(first);
        Pooling = graph.CutEnd(next, Width);
        Patches = new StoredPatches(graph, graph.Nodes[..first]);

        var ending = graph.Nodes[next..].ConvertAll(node => node.Operation);
        if (ending.Contains("ReduceMean"))
            Pooled = ending.Contains("Concat") ? TokenPooling.ClassAndMean : TokenPooling.Mean;
        var lastNorm = ending.IndexOf("LayerNormalization");
        NormalisesPooled = lastNorm > 0;
        next += lastNorm;
        LastNorm = ReadNorm();
    }

    /// <summary>Gets the folder of its file of weights.</summary>
    public string Folder => OnnxWeights.FolderOf(path);

    public TileFilter Filter => TileResizer.Find(graph.Metadata) ?? throw Refuse();

    public StoredPatches Patches { get; }

    public ImmutableArray<StoredBlock> Blocks { get; }

    public TokenPooling Pooled { get; }

    public StoredNorm LastNorm { get; }

    /// <summary>Gets whether the <see cref="LastNorm"/> follows the pooling.</summary>
    public bool NormalisesPooled { get; }

    public int Dimension => Pooled == TokenPooling.ClassAndMean ? 2 * Width : Width;

    public int Width { get; }

    /// <summary>Gets the model that turns tiles into tokens.</summary>
    public byte[] Embedding { get; }

    /// <summary>Gets the model that turns the last block's tokens into features.</summary>
    public byte[] Pooling { get; }

    /// <summary>Gets whether Lamella has written a model from a vision transformer.</summary>
    /// <param name="model">A model that <see cref="OnnxGuard"/> has accepted.</param>
    public static bool IsIn(byte[] model) =>
        TileResizer.IsNamedIn(model) && new StoredGraph(model, folder: "").Nodes.Exists(node => node.Operation == "Attention");

    private StoredBlock ReadBlock()
    {
        var firstNorm = ReadNorm();
        var isOnlyClass = Skip("Slice");
        StoredLayer[] parts = [ReadLayer(), ReadLayer(), ReadLayer()];
        var heads = (int)Take("Attention").ReadInteger("q_num_heads");
        Skip("Slice");
        var projection = ReadLayer();
        Take("Add");
        var secondNorm = ReadNorm();
        List<StoredLayer> hidden = [ReadLayer()];
        if (!Skip("Gelu"))
        {
            hidden.Add(ReadLayer());
            Take("Sigmoid");
            Take("Mul");
            Take("Mul");
        }

        var output = ReadLayer();
        Take("Add");
        return new StoredBlock(firstNorm, parts, projection, secondNorm, [.. hidden], output) { Heads = heads, IsOnlyClass = isOnlyClass };
    }

    private StoredNorm ReadNorm()
    {
        var node = Take("LayerNormalization");
        return new StoredNorm(graph.FindTensor(node.Inputs[1]).Read(), graph.FindTensor(node.Inputs[2]).Read(), node.ReadFloat("epsilon"));
    }

    private StoredLayer ReadLayer()
    {
        var weights = graph.FindTensor(Take("MatMul").Inputs[1]);
        return new StoredLayer(weights, graph.FindTensor(Take("Add").Inputs[1]).Read());
    }

    private bool Skip(string operation)
    {
        var isNext = graph.Nodes.ElementAtOrDefault(next)?.Operation == operation;
        next += isNext ? 1 : 0;
        return isNext;
    }

    private StoredNode Take(string operation) => Skip(operation) ? graph.Nodes[next - 1] : throw Refuse();

    private LamellaException Refuse() => new(ErrorCodes.EncoderRefused, $"The encoder '{path}' cannot run in 8 bits.",
        "Add a vision transformer from its published weights, or use the precision float32.");
}

/// <param name="Attention">The layers of queries, keys and values.</param>
/// <param name="Hidden">One layer before GELU, or the gate and the values of SwiGLU.</param>
internal sealed record StoredBlock(
    StoredNorm FirstNorm, StoredLayer[] Attention, StoredLayer Projection, StoredNorm SecondNorm, StoredLayer[] Hidden, StoredLayer Output)
{
    public int Heads { get; init; }

    /// <summary>Gets whether only the class token is read afterwards.</summary>
    public bool IsOnlyClass { get; init; }
}

internal sealed record StoredNorm(float[] Factors, float[] Shifts, float Epsilon);

/// <param name="Weights">[inputs, outputs].</param>
internal sealed record StoredLayer(StoredFloats Weights, float[] Bias)
{
    public int Inputs => Weights.Count / Outputs;

    public int Outputs => Bias.Length;
}
