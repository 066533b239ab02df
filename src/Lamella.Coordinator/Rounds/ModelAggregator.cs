using System.Numerics;
using System.Runtime.InteropServices;

namespace Lamella.Coordinator;

/// <summary>
/// Applies the mean of a round's updates to the model and the server's state (R7), slice by slice in reused buffers; summing and writing
/// overlap. Memory does not depend on the model's size.
/// </summary>
internal sealed class ModelAggregator(IFederatedStrategy strategy, ParameterManifest manifest, IBlobStore blobs)
{
    /// <summary>Number of values in a slice: 1 MiB of float32.</summary>
    public const int SliceLength = 1 << 18;

    private readonly int length = Math.Min(SliceLength, manifest.TotalCount);

    /// <summary>Gets the parameters of the model's file: those that train, and then any of an <see cref="AveragedRegression"/>.</summary>
    public ParameterManifest Stored { get => field ?? manifest; init; }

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
    /// <param name="sum">The sum of the sites' weighted updates.</param>
    /// <param name="patients">The training patients of each of these sites, in site-id order.</param>
    /// <returns>Blobs of the next model and server state.</returns>
    /// <exception cref="LamellaException">An input does not match its hash, or the masks do not cancel; nothing is written.</exception>
    public (string Model, ImmutableArray<string> ServerState) Aggregate(string model, ImmutableArray<string> serverState, MaskedSum sum,
        IEnumerable<long> patients)
    {
        var mean = new MaskedMean(sum, strategy, manifest.TotalCount, patients);
        using var files = new AggregationFiles(blobs, manifest, Stored, model, serverState);
        using var outputs = new AggregationOutputs(files, strategy.ServerStateVectors, length);
        var baseModel = new float[length];
        for (long from = 0; from < manifest.TotalCount; from += length)
        {
            var (count, output) = (CountFrom(from), outputs.Next());
            var state = Array.ConvertAll(output.State, vector => vector.AsMemory(0, count));
            files.ReadServer(from, baseModel.AsSpan(0, count), state);

            var (delta, control) = mean.Next(count);
            strategy.Apply(baseModel.AsSpan(0, count), delta.Span, control.Span, state, output.Model.AsSpan(0, count));
            RequireFinite(output.Model.AsSpan(0, count), state);
            outputs.Write(output, count);
        }

        outputs.Finish(files.ReadUntrained());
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
            throw new LamellaException(ErrorCodes.TrainingDiverged, "The next model is not finite.", "Lower the learning rates.");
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
