using System.Numerics;
using System.Runtime.InteropServices;

namespace Lamella.Coordinator;

/// <summary>
/// Applies a round's <see cref="UpdateSum"/> to the model and the server's state (R7), slice by slice in reused buffers; reading, summing
/// and writing overlap. Memory does not depend on the model's size, and grows by at most one slice per site.
/// </summary>
internal sealed class ModelAggregator(IFederatedStrategy strategy, IAggregationRule rule, ParameterManifest manifest, IBlobStore blobs)
{
    /// <summary>Number of values in a slice: 1 MiB of float32.</summary>
    public const int SliceLength = 1 << 18;

    private readonly int length = Math.Min(SliceLength, manifest.TotalCount);

    /// <summary>Gets the numbers of the updates; null: float32.</summary>
    public UpdatePrecision? Precision { get; init; }

    /// <summary>Creates the initial server state, as blobs.</summary>
    public ImmutableArray<string> InitialServerState()
    {
        var state = ImmutableArray.CreateBuilder<string>();
        for (var vector = 0; vector < strategy.ServerStateVectors; vector++)
        {
            using var writer = blobs.Create();
            writer.Write(SafetensorsHeader.Encode(manifest.Parameters.Select(p => (p.Name, p.Shape))));
            var slice = new float[length];
            Array.Fill(slice, (float)strategy.InitialServerState(vector));
            for (long from = 0; from < manifest.TotalCount; from += length)
                writer.Write(MemoryMarshal.AsBytes(slice.AsSpan(0, CountFrom(from))));
            state.Add(writer.Commit());
        }

        return state.ToImmutable();
    }

    /// <summary>Combines updates into the next model.</summary>
    /// <param name="model">Blob of the base model.</param>
    /// <param name="serverState">Blobs of the server state.</param>
    /// <param name="updates">Updates in the order in which they are summed: by site id, a site's late update first.</param>
    /// <param name="population">All sites that could have contributed.</param>
    /// <returns>Blobs of the next model and server state.</returns>
    /// <exception cref="LamellaException">An input does not match its hash, or the rule has too few updates; nothing is
    /// written.</exception>
    public (string Model, ImmutableArray<string> ServerState) Aggregate(string model, ImmutableArray<string> serverState,
        IReadOnlyList<CountedUpdate> updates, Population population)
    {
        if (strategy.HasControl && (rule.IsPerCoordinate || rule.RequiredMeasures != UpdateMeasures.None))
            throw new ArgumentException($"{strategy.Spec.Name} sends a control variate, which a robust rule cannot combine.",
                nameof(updates));
        return Aggregate(model, serverState, updates.Select(u => u.Update), files =>
            new UpdateSum(strategy, rule, files, updates, population));
    }

    /// <param name="updates">Blobs of the updates that are not masked.</param>
    /// <param name="combine">Combines the updates.</param>
    internal (string Model, ImmutableArray<string> ServerState) Aggregate(string model, ImmutableArray<string> serverState,
        IEnumerable<string> updates, Func<AggregationFiles, IUpdateMean> combine)
    {
        using var files = new AggregationFiles(blobs, manifest, model, serverState, updates,
            new VectorFormat(manifest, UpdateLayout.Parts(strategy), Precision));
        using var sum = combine(files);
        using var outputs = new AggregationOutputs(files, strategy.ServerStateVectors, length);
        var baseModel = new float[length];
        for (long from = 0; from < manifest.TotalCount; from += length)
        {
            var (count, output) = (CountFrom(from), outputs.Next());
            var state = Array.ConvertAll(output.State, vector => vector.AsMemory(0, count));
            files.ReadServer(from, baseModel.AsSpan(0, count), state);

            var (delta, control) = sum.Next(count);
            strategy.Apply(baseModel.AsSpan(0, count), delta.Span, control.Span, state, output.Model.AsSpan(0, count));
            RequireFinite(output.Model.AsSpan(0, count), state);
            outputs.Write(output, count);
        }

        outputs.Flush();
        files.RequireVerified();
        return outputs.Commit();
    }

    /// <summary>Throws if the sum of finite updates is not finite.</summary>
    private static void RequireFinite(ReadOnlySpan<float> model, Memory<float>[] state)
    {
        var isFinite = IsFinite(model);
        foreach (var vector in state)
            isFinite &= IsFinite(vector.Span);
        if (!isFinite)
            throw new LamellaException(ErrorCodes.TrainingDiverged, "The next model is not finite.",
                "Lower the learning rates, or use a robust aggregation rule.");
    }

    /// <summary>
    /// Checks all values at once: zero times a finite number is zero, but zero times any other value is NaN, and stays NaN in a sum.
    /// </summary>
    private static bool IsFinite(ReadOnlySpan<float> values)
    {
        var sum = Vector<float>.Zero;
        var i = 0;
        for (; i <= values.Length - Vector<float>.Count; i += Vector<float>.Count)
            sum += new Vector<float>(values[i..]) * 0f;
        var rest = Vector.Sum(sum);
        for (; i < values.Length; i++)
            rest += values[i] * 0f;
        return rest == 0;
    }

    private int CountFrom(long from) => (int)Math.Min(length, manifest.TotalCount - from);
}
