namespace Lamella.Coordinator;

/// <summary>Reads the model and the server's state in slices, and checks their hashes at the same time.</summary>
internal sealed class AggregationFiles : IDisposable
{
    private readonly IBlobStore blobs;
    private readonly ParameterManifest manifest;
    private readonly ParameterManifest stored;
    private readonly List<BlobSlices> all = [];
    private readonly VectorFile model;
    private readonly List<VectorFile> state;
    private readonly CancellationTokenSource stop = new();
    private readonly Task verification;

    /// <param name="stored">The parameters of the model's file, which begin with those of the manifest.</param>
    public AggregationFiles(IBlobStore blobs, ParameterManifest manifest, ParameterManifest stored, string model,
        ImmutableArray<string> serverState)
    {
        this.blobs = blobs;
        this.manifest = manifest;
        this.stored = stored;
        try
        {
            this.model = Open(model, new VectorFormat(stored, [""]));
            state = [.. serverState.Select(s => Open(s, new VectorFormat(manifest, [""])))];
        }
        catch
        {
            all.ForEach(f => f.Dispose());
            throw;
        }

        var two = new ParallelOptions { MaxDegreeOfParallelism = 2, CancellationToken = stop.Token };
        verification = Parallel.ForEachAsync(all, two, (file, cancellation) =>
        {
            file.Verify(cancellation);
            return ValueTask.CompletedTask;
        });
    }

    /// <summary>Reads a slice of the model and of each vector of the server's state.</summary>
    public void ReadServer(long from, Span<float> weights, Memory<float>[] vectors)
    {
        model.Read(weights, from);
        foreach (var (file, vector) in state.Zip(vectors))
            file.Read(vector.Span, from);
    }

    /// <summary>Reads the weights of the model's file that no round changes.</summary>
    public float[] ReadUntrained()
    {
        var weights = new float[stored.TotalCount - manifest.TotalCount];
        if (weights.Length > 0)
            model.Read(weights, manifest.TotalCount);
        return weights;
    }

    public BlobWriter CreateModel() => Create(stored);

    public BlobWriter CreateState() => Create(manifest);

    /// <summary>Waits until all inputs are checked; throws if one does not match its hash.</summary>
    public void RequireVerified() => verification.GetAwaiter().GetResult();

    public void Dispose()
    {
        stop.Cancel();
        // RequireVerified has thrown the error, or it no longer matters.
        verification.ContinueWith(static task => task.Exception, TaskScheduler.Default).GetAwaiter().GetResult();
        stop.Dispose();
        all.ForEach(f => f.Dispose());
    }

    private BlobWriter Create(ParameterManifest layout)
    {
        var writer = blobs.Create();
        writer.Write(SafetensorsHeader.Encode(layout.Parameters.Select(p => (p.Name, p.Shape))));
        return writer;
    }

    private VectorFile Open(string blob, VectorFormat format)
    {
        all.Add(blobs.OpenSlices(blob));
        return new VectorFile(all[^1], format, blob);
    }
}
