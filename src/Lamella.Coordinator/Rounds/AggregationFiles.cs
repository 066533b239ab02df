namespace Lamella.Coordinator;

/// <summary>Reads the input files of an aggregation in slices, and checks their hashes at the same time.</summary>
internal sealed class AggregationFiles : IDisposable
{
    private readonly IBlobStore blobs;
    private readonly ParameterManifest manifest;
    private readonly VectorFormat updateFormat;
    private readonly List<BlobSlices> all = [];
    private readonly VectorFile model;
    private readonly List<VectorFile> updates;
    private readonly List<VectorFile> state;
    private readonly CancellationTokenSource stop = new();
    private readonly Task verification;

    public AggregationFiles(IBlobStore blobs, ParameterManifest manifest, string model, ImmutableArray<string> serverState,
        IEnumerable<string> updates, VectorFormat updateFormat)
    {
        (this.blobs, this.manifest, this.updateFormat) = (blobs, manifest, updateFormat);
        var modelFormat = new VectorFormat(manifest, [""]);
        try
        {
            this.model = Open(model, modelFormat);
            this.updates = [.. updates.Select(u => Open(u, updateFormat))];
            state = [.. serverState.Select(s => Open(s, modelFormat))];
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

    /// <summary>Gets the number of values of a vector.</summary>
    public long Count => manifest.TotalCount;

    /// <summary>Gets the number of values of a slice.</summary>
    public int SliceLength => Math.Min(ModelAggregator.SliceLength, manifest.TotalCount);

    /// <summary>Lists the reads of a pass over the deltas only: slice by slice, for each update.</summary>
    public IEnumerable<Action<float[]>> ReadDeltas() => ListReads(Count);

    /// <summary>Lists the reads in the order in which they are summed: slice by slice, each update's parts.</summary>
    public IEnumerable<Action<float[]>> ReadUpdates() => ListReads(updateFormat.Count);

    /// <summary>Reads a slice of the model and of each vector of the server's state.</summary>
    public void ReadServer(long from, Span<float> weights, Memory<float>[] vectors)
    {
        model.Read(weights, from);
        foreach (var (file, vector) in state.Zip(vectors))
            file.Read(vector.Span, from);
    }

    /// <summary>Creates a blob with the manifest's layout.</summary>
    public BlobWriter Create()
    {
        var writer = blobs.Create();
        writer.Write(SafetensorsHeader.Encode(manifest.Parameters.Select(p => (p.Name, p.Shape))));
        return writer;
    }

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

    /// <param name="end">How many values of each update are read.</param>
    private IEnumerable<Action<float[]>> ListReads(long end)
    {
        for (long from = 0; from < Count; from += SliceLength)
        {
            var count = (int)Math.Min(SliceLength, Count - from);
            foreach (var update in updates)
            {
                for (var next = from; next < end; next += Count)
                {
                    var first = next;
                    yield return buffer => update.Read(buffer.AsSpan(0, count), first);
                }
            }
        }
    }

    private VectorFile Open(string blob, VectorFormat format)
    {
        all.Add(blobs.OpenSlices(blob));
        return new VectorFile(all[^1], format, blob);
    }
}
