namespace Lamella.Pathology;

/// <summary>Takes one tile's tokens through the blocks, in memory of its own. A thread uses it for tile after tile.</summary>
internal interface ITileWork : IDisposable
{
    /// <param name="tokens">The tokens [tokens, width].</param>
    /// <returns>The tokens that the last block has computed.</returns>
    float[] Apply(ReadOnlySpan<float> tokens);
}

/// <inheritdoc cref="ITileWork"/>
internal sealed unsafe class TileWork<T> : ITileWork
    where T : struct, ILanes<T>
{
    /// <summary>The floats that <see cref="PairAttention{T}"/> may touch after a row.</summary>
    private const int Slack = 32;

    /// <summary>A token uses the whole range of a byte.</summary>
    private const float Levels = 127;

    private readonly AlignedMemory memory = new();
    private readonly IReadOnlyList<RoundedBlock> blocks;
    private readonly PairAttention<T> attention;
    private readonly int count, width, padded;
    private readonly float* stream, seen, row, bytes, steps, sums;

    /// <param name="count">The tokens of a tile.</param>
    public TileWork(IReadOnlyList<RoundedBlock> blocks, int count)
    {
        this.blocks = blocks;
        this.count = count;
        width = blocks[0].FirstNorm.Width;
        padded = blocks[0].Attention.Inputs;
        var widest = blocks.Max(block => Math.Max(block.Attention.Outputs, block.Hidden.Outputs));
        attention = new PairAttention<T>(count, width / blocks[0].Heads, memory);
        stream = memory.Allocate(count * padded);
        seen = memory.Allocate(count * (padded + Slack));
        row = memory.Allocate(widest);
        bytes = memory.Allocate(count * widest / sizeof(float));
        steps = memory.Allocate(count);
        sums = memory.Allocate((count * widest) + Slack);
    }

    public float[] Apply(ReadOnlySpan<float> tokens)
    {
        for (var token = 0; token < count; token++)
            tokens.Slice(token * width, width).CopyTo(new Span<float>(stream + (token * padded), width));

        var kept = count;
        RoundedLayer? pending = null;
        foreach (var block in blocks)
        {
            AddAndMultiply(pending, block.FirstNorm, block.Attention, count);
            kept = block.IsOnlyClass ? 1 : count;
            Attend(block, kept);
            AddAndMultiply(block.Projection, block.SecondNorm, block.Hidden, kept);
            Activate(block, kept);
            pending = block.Output;
        }

        var result = new float[kept * width];
        for (var token = 0; token < kept; token++)
        {
            Add(pending!, token);
            new Span<float>(stream + (token * padded), width).CopyTo(result.AsSpan(token * width));
        }

        return result;
    }

    public void Dispose() => memory.Dispose();

    /// <param name="pending">The layer whose sums the tokens gain first; null for none.</param>
    private void AddAndMultiply(RoundedLayer? pending, PaddedNorm norm, RoundedLayer next, int rows)
    {
        for (var token = 0; token < rows; token++)
        {
            if (pending is not null)
                Add(pending, token);
            TokenSteps<T>.Normalise(norm, next, stream + (token * padded), row);
            Round(next, token, row);
        }

        next.Multiply(bytes, rows, sums);
    }

    private void Attend(RoundedBlock block, int rows)
    {
        attention.Apply(block, sums, steps, rows, seen, padded + Slack);
        for (var token = 0; token < rows; token++)
            Round(block.Projection, token, seen + (token * (padded + Slack)));
        block.Projection.Multiply(bytes, rows, sums);
    }

    private void Activate(RoundedBlock block, int rows)
    {
        for (var token = 0; token < rows; token++)
        {
            TokenSteps<T>.Activate(block.Hidden, sums + (token * block.Hidden.Outputs), steps[token], row);
            Round(block.Output, token, row);
        }

        block.Output.Multiply(bytes, rows, sums);
    }

    private void Add(RoundedLayer layer, int token) =>
        TokenSteps<T>.Add(layer, sums + (token * padded), steps[token], stream + (token * padded));

    private void Round(RoundedLayer next, int token, float* values) =>
        steps[token] = RowRounding<T>.Round(next, values, Levels, bytes + (token * next.Inputs / sizeof(float)));
}
