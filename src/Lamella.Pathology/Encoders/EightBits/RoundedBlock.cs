namespace Lamella.Pathology;

/// <summary>A block of a vision transformer, with its layers in 8 bits.</summary>
internal sealed class RoundedBlock : IDisposable
{
    private readonly AlignedMemory memory = new();

    public RoundedBlock(StoredBlock block)
    {
        Heads = block.Heads;
        IsOnlyClass = block.IsOnlyClass;
        Attention = new RoundedLayer(block.Attention);
        Projection = new RoundedLayer(block.Projection);
        Hidden = new RoundedLayer(block.Hidden);
        Output = new RoundedLayer(block.Output);
        FirstNorm = new PaddedNorm(block.FirstNorm, Attention.Inputs, memory);
        SecondNorm = new PaddedNorm(block.SecondNorm, Hidden.Inputs, memory);
    }

    public int Heads { get; }

    /// <inheritdoc cref="StoredBlock.IsOnlyClass"/>
    public bool IsOnlyClass { get; }

    public PaddedNorm FirstNorm { get; }

    /// <summary>Gets the layer whose parts are the queries, the keys and the values.</summary>
    public RoundedLayer Attention { get; }

    public RoundedLayer Projection { get; }

    public PaddedNorm SecondNorm { get; }

    public RoundedLayer Hidden { get; }

    public RoundedLayer Output { get; }

    public void Dispose()
    {
        foreach (var part in (IDisposable[])[Attention, Projection, Hidden, Output, memory])
            part.Dispose();
    }
}

/// <summary>A layer normalisation whose vectors are padded with zeros.</summary>
internal sealed unsafe class PaddedNorm(StoredNorm norm, int padded, AlignedMemory memory)
{
    public int Width { get; } = norm.Factors.Length;

    public float Epsilon { get; } = norm.Epsilon;

    public float* Factors { get; } = memory.Copy(norm.Factors, padded);

    public float* Shifts { get; } = memory.Copy(norm.Shifts, padded);
}
