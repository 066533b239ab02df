namespace Lamella.Pathology;

/// <summary>The weights with which a stored vision transformer turns a tile into tokens.</summary>
internal sealed class StoredPatches
{
    /// <param name="nodes">The nodes before the first block.</param>
    public StoredPatches(StoredGraph graph, List<StoredNode> nodes)
    {
        float[]? Read(string operation, int input) =>
            nodes.Find(node => node.Operation == operation) is { } found ? graph.FindTensor(found.Inputs[input]).Read() : null;

        Mean = Read("Sub", 1) ?? [0, 0, 0];
        Deviation = Read("Div", 1) ?? [1, 1, 1];
        Kernel = Read("Conv", 1)!;
        Bias = Read("Conv", 2)!;
        Positions = Read("Add", 1)!;
        FirstTokens = Read("Expand", 0)!;
    }

    /// <summary>Gets the mean of each colour that the graph subtracts from its scaled input.</summary>
    public float[] Mean { get; }

    /// <summary>Gets the deviation of each colour by which it then divides.</summary>
    public float[] Deviation { get; }

    /// <summary>Gets the convolution's weights [width, 3, patch, patch].</summary>
    public float[] Kernel { get; }

    public float[] Bias { get; }

    /// <summary>Gets the position embeddings of the patches [patches, width].</summary>
    public float[] Positions { get; }

    /// <summary>Gets the class token and the registers [1 + registers, width], with their positions.</summary>
    public float[] FirstTokens { get; }

    public int Width => Bias.Length;

    /// <summary>Gets the side of a patch in pixels.</summary>
    public int Patch => (int)Math.Sqrt(Kernel.Length / Width / 3);

    /// <summary>Gets the number of patches along a side.</summary>
    public int Grid => (int)Math.Sqrt(Positions.Length / Width);

    /// <summary>Gets the side of a tile in pixels.</summary>
    public int Side => Grid * Patch;

    public int FirstCount => FirstTokens.Length / Width;

    public int TokenCount => FirstCount + (Grid * Grid);
}
