using System.Runtime.InteropServices;

namespace Lamella.Coordinator;

/// <summary>Writes the results of an aggregation: one slice is written and hashed while the next is computed.</summary>
internal sealed class AggregationOutputs : IDisposable
{
    private readonly BlobWriter model;
    private readonly List<BlobWriter> state = [];
    private readonly Slice[] slices;
    private Task writing = Task.CompletedTask;
    private int turn;

    public AggregationOutputs(AggregationFiles files, int vectors, int length)
    {
        slices = [new Slice(length, vectors), new Slice(length, vectors)];
        model = files.CreateModel();
        for (var vector = 0; vector < vectors; vector++)
            state.Add(files.CreateState());
    }

    /// <summary>Gets the next slice to fill.</summary>
    public Slice Next() => slices[turn++ % slices.Length];

    /// <summary>Writes a filled slice after the previous one.</summary>
    public void Write(Slice slice, int count)
    {
        Flush();
        writing = Task.Run(() =>
        {
            model.Write(MemoryMarshal.AsBytes(slice.Model.AsSpan(0, count)));
            for (var vector = 0; vector < state.Count; vector++)
                state[vector].Write(MemoryMarshal.AsBytes(slice.State[vector].AsSpan(0, count)));
        });
    }

    /// <summary>Writes the last slice, and then the weights that no round changes.</summary>
    public void Finish(ReadOnlySpan<float> untrained)
    {
        Flush();
        model.Write(MemoryMarshal.AsBytes(untrained));
    }

    /// <summary>Stores model and state durably.</summary>
    public (string Model, ImmutableArray<string> ServerState) Commit() => (model.Commit(), [.. state.Select(w => w.Commit())]);

    public void Dispose()
    {
        writing.ContinueWith(static task => task.Exception, TaskScheduler.Default).GetAwaiter().GetResult();
        model.Dispose();
        state.ForEach(w => w.Dispose());
    }

    private void Flush() => writing.GetAwaiter().GetResult();

    /// <summary>Contains the results of a slice.</summary>
    internal sealed class Slice(int length, int vectors)
    {
        public float[] Model { get; } = new float[length];

        public float[][] State { get; } = [.. Enumerable.Range(0, vectors).Select(_ => new float[length])];
    }
}
