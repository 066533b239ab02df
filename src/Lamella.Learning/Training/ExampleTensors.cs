namespace Lamella.Learning;

/// <summary>Prepares patients for the network: covariates and slide vectors per batch, tile bags one by one.</summary>
internal sealed class ExampleTensors : IDisposable
{
    private readonly IReadOnlyList<Example> examples;
    private readonly VectorRows? covariates;
    private readonly VectorRows? slides;
    private readonly BagFeed? feed;
    private readonly TileDraws? tiles;
    private readonly Queue<IBagSource> bags = [];

    /// <summary>Prepares <paramref name="examples"/> for visits in <paramref name="order"/>.</summary>
    /// <param name="order">Row numbers of all batches in order; <see cref="NextBag"/> follows it.</param>
    /// <param name="largestBatch">Rows of the largest batch.</param>
    /// <param name="tiles">Draws the tiles of each visit; null: all tiles.</param>
    public ExampleTensors(IReadOnlyList<Example> examples, IReadOnlyList<int> order, int largestBatch, ModelShape shape, BagCache cache,
        TileDraws? tiles = null)
    {
        (this.examples, this.tiles) = (examples, tiles);
        foreach (var example in examples)
            Check(example, shape);
        if (shape.Covariates > 0)
            covariates = new VectorRows(Flatten(examples, shape.Covariates), shape.Covariates, largestBatch);
        if (shape.UsesBags && shape.Input.Stage == Stage.Vector)
            slides = new VectorRows(SlideVectors(examples, shape.Input.Width), shape.Input.Width, largestBatch);
        else if (shape.UsesBags)
        {
            bags = new(order.Select(row => examples[row].Bag!));
            feed = new BagFeed([.. bags.Where(bag => tiles?.CanRead(bag) is not true)], cache, readAhead: 3);
        }
    }

    /// <summary>Gets whether the network processes one bag at a time.</summary>
    public bool UsesBags => feed is not null;

    /// <summary>Gets whether tiles are drawn from each bag, which bounds the memory of a whole batch.</summary>
    public bool DrawsTiles => tiles is not null;

    /// <summary>Gets the covariates of rows [n, columns]; null if there are none.</summary>
    public Tensor? Covariates(ReadOnlySpan<int> rows) => covariates?.Gather(rows);

    /// <summary>Gets the input of a head that uses vectors [n, width]: slide embeddings, else the covariates.</summary>
    public Tensor Vectors(ReadOnlySpan<int> rows) => (slides ?? covariates!).Gather(rows);

    /// <summary>Gets the next bag of the order, or the tiles drawn from it.</summary>
    public Tensor NextBag(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        if (tiles is not null)
            return DrawTiles(bagCount: 1, cancellation);
        return feed!.Next(cancellation);
    }

    /// <summary>Gets how many tiles are drawn from each of the next bags.</summary>
    public int[] CountDrawnTiles(int bagCount) => [.. bags.Take(bagCount).Select(tiles!.CountDrawn)];

    /// <summary>Gets the tiles drawn from the next bags, one bag below the other.</summary>
    public Tensor DrawTiles(int bagCount, CancellationToken cancellation)
    {
        var counts = CountDrawnTiles(bagCount);
        var drawn = empty(counts.Sum(), bags.Peek().Dimension);
        var unfilled = TensorMemory.Floats(drawn);
        foreach (var count in counts)
        {
            cancellation.ThrowIfCancellationRequested();
            var bag = bags.Dequeue();
            var destination = unfilled[..(count * bag.Dimension)];
            if (tiles!.CanRead(bag))
                tiles.Read(bag, destination);
            else
                tiles.Copy(TensorMemory.Floats(feed!.Next(cancellation)), bag.Dimension, destination);
            unfilled = unfilled[destination.Length..];

            // The tiles are copied, so the next bag can use this one's buffer.
            Release();
        }

        return drawn;
    }

    /// <summary>Releases the bags taken.</summary>
    public void Release() => feed?.Release();

    public void Outcomes(ReadOnlySpan<int> rows, Span<Outcome> outcomes)
    {
        for (var i = 0; i < rows.Length; i++)
            outcomes[i] = examples[rows[i]].Outcome;
    }

    public void Dispose()
    {
        covariates?.Dispose();
        slides?.Dispose();
        feed?.Dispose();
    }

    private static void Check(Example example, ModelShape shape)
    {
        if (example.Covariates.Length != shape.Covariates)
            throw new ArgumentException($"A patient has {example.Covariates.Length} covariates, but the model needs {shape.Covariates}.",
                nameof(example));
        if (!shape.UsesBags)
            return;
        if (example.Bag is null)
            throw new LamellaException(ErrorCodes.BagMissing, $"Patient '{example.PatientId}' has no bag.",
                "Add the bag, or remove the patient from the table.");
        if (example.Bag.Dimension != shape.Input.Width || example.Bag.Count < 1)
        {
            throw new LamellaException(ErrorCodes.ContractMismatch,
                $"The bag of patient '{example.PatientId}' has {example.Bag.Count} x {example.Bag.Dimension} features, but the model needs "
                    + $"{shape.Input.Width} per row.",
                "Encode this patient's tiles again with the study's encoder.");
        }
    }

    /// <summary>Gets the input of a linear head [patients x width]: slide vector, then covariates.</summary>
    public static float[] VectorsOf(IReadOnlyList<Example> examples, ModelShape shape)
    {
        foreach (var example in examples)
            Check(example, shape);
        if (!shape.UsesBags || shape.Covariates == 0)
            return shape.UsesBags ? SlideVectors(examples, shape.Input.Width) : Flatten(examples, shape.Covariates);
        var (slides, width) = (SlideVectors(examples, shape.Input.Width), shape.Input.Width + shape.Covariates);
        var rows = new float[examples.Count * width];
        for (var i = 0; i < examples.Count; i++)
        {
            slides.AsSpan(i * shape.Input.Width, shape.Input.Width).CopyTo(rows.AsSpan(i * width));
            examples[i].Covariates.Span.CopyTo(rows.AsSpan((i * width) + shape.Input.Width));
        }

        return rows;
    }

    private static float[] Flatten(IReadOnlyList<Example> examples, int width)
    {
        var rows = new float[examples.Count * width];
        for (var i = 0; i < examples.Count; i++)
            examples[i].Covariates.Span.CopyTo(rows.AsSpan(i * width));
        return rows;
    }

    /// <summary>Gets one vector per patient: the mean of the patient's slide embeddings.</summary>
    private static float[] SlideVectors(IReadOnlyList<Example> examples, int width)
    {
        var rows = new float[examples.Count * width];
        var scratch = Array.Empty<float>();
        for (var i = 0; i < examples.Count; i++)
        {
            var bag = examples[i].Bag!;
            if (bag.Count == 1)
            {
                bag.Read(rows.AsSpan(i * width, width));
                continue;
            }

            if (scratch.Length < bag.Count * width)
                scratch = new float[bag.Count * width];
            bag.Read(scratch.AsSpan(0, bag.Count * width));
            for (var c = 0; c < width; c++)
            {
                var sum = 0.0;
                for (var r = 0; r < bag.Count; r++)
                    sum += scratch[r * width + c];
                rows[i * width + c] = (float)(sum / bag.Count);
            }
        }

        return rows;
    }
}
