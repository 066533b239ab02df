namespace Lamella.Learning;

/// <summary>Runs the forward and backward pass of a mini-batch: adds its gradient to the parameters' and returns its loss.</summary>
internal sealed class BatchGradient : IDisposable
{
    private readonly HeadNetwork network;
    private readonly ITaskLoss loss;
    private readonly ExampleTensors inputs;
    private readonly ForwardPass pass;
    private readonly int outputs;
    private readonly Outcome[] outcomes;
    private readonly Tensor outputGradient;

    /// <summary>Prepares mini-batches of up to <paramref name="largestBatch"/> rows of <paramref name="inputs"/>.</summary>
    public BatchGradient(HeadNetwork network, ITaskLoss loss, ExampleTensors inputs, ForwardPass pass, int outputs, int largestBatch)
    {
        (this.network, this.loss, this.inputs, this.pass, this.outputs) = (network, loss, inputs, pass, outputs);
        outcomes = new Outcome[largestBatch];
        outputGradient = empty(largestBatch, outputs).DetachFromDisposeScope();
    }

    /// <summary>Adds the gradient of <paramref name="share"/> times the loss of these rows.</summary>
    public double Add(ReadOnlySpan<int> rows, double share, CancellationToken cancellation)
    {
        var observed = outcomes.AsSpan(0, rows.Length);
        inputs.Outcomes(rows, observed);
        var normaliser = loss.Normaliser(observed);
        if (!inputs.UsesBags)
            return AddVectors(rows, observed, normaliser, share);
        if (Joins && network.JoinsInputs)
            return AddJoinedBags(rows, observed, normaliser, share, cancellation);
        return loss.IsSeparable && !Joins ? AddBagByBag(rows, observed, normaliser, share, cancellation)
            : AddBagsTogether(rows, observed, normaliser, share, cancellation);
    }

    public void Dispose() => outputGradient.Dispose();

    private bool Joins => network.JoinsBags && inputs.DrawsTiles;

    private double AddVectors(ReadOnlySpan<int> rows, ReadOnlySpan<Outcome> observed, double normaliser, double share)
    {
        using var scope = NewDisposeScope();
        var vectors = inputs.Vectors(rows);
        return Backward(network.Forward(vectors, inputs.Covariates(rows), pass), observed, normaliser, share);
    }

    /// <summary>Processes bags one by one, with only one graph in memory, for losses that are a weighted mean over patients.</summary>
    private double AddBagByBag(ReadOnlySpan<int> rows, ReadOnlySpan<Outcome> observed, double normaliser, double share,
        CancellationToken cancellation)
    {
        var sum = 0.0;
        for (var i = 0; i < rows.Length; i++)
        {
            using var scope = NewDisposeScope();
            var bag = inputs.NextBag(cancellation);
            var output = network.Forward(bag, inputs.Covariates(rows.Slice(i, 1)), pass);
            sum += Backward(output, observed.Slice(i, 1), normaliser, share);
            inputs.Release();
        }

        return sum;
    }

    /// <summary>Processes all bags of the batch together, for small heads and for losses that need all scores at once.</summary>
    private double AddBagsTogether(ReadOnlySpan<int> rows, ReadOnlySpan<Outcome> observed, double normaliser, double share,
        CancellationToken cancellation)
    {
        using var scope = NewDisposeScope();
        var covariates = inputs.Covariates(rows);
        var bags = Enumerable.Range(0, rows.Length).Select(_ => inputs.NextBag(cancellation));
        Tensor scores;
        if (Joins)
        {
            var joined = pass.Join(inputs.CountDrawnTiles(rows.Length));
            var embedded = cat([.. bags.Select(bag => network.Embed(bag, pass))], 0);
            scores = network.Forward(embedded, covariates, joined, first: 1);
        }
        else
        {
            scores = cat([.. bags.Select((bag, i) => network.Forward(bag, covariates?.narrow(0, i, 1), pass))], 0);
        }

        var sum = Backward(scores, observed, normaliser, share);
        inputs.Release();
        return sum;
    }

    /// <summary>Processes the drawn tiles of all bags as one matrix.</summary>
    private double AddJoinedBags(ReadOnlySpan<int> rows, ReadOnlySpan<Outcome> observed, double normaliser, double share,
        CancellationToken cancellation)
    {
        using var scope = NewDisposeScope();
        var joined = pass.Join(inputs.CountDrawnTiles(rows.Length));
        var tiles = inputs.DrawTiles(rows.Length, cancellation);
        return Backward(network.Forward(tiles, inputs.Covariates(rows), joined), observed, normaliser, share);
    }

    /// <summary>Adds the gradient of a share of the loss, and returns that share.</summary>
    private double Backward(Tensor output, ReadOnlySpan<Outcome> observed, double normaliser, double share)
    {
        var gradient = TensorMemory.Floats(outputGradient)[..(observed.Length * outputs)];
        var value = loss.Evaluate(TensorMemory.Floats(output), observed, normaliser, gradient);
        if (share != 1)
        {
            foreach (ref var slope in gradient)
                slope = (float)(slope * share);
        }

        var seed = observed.Length == outcomes.Length ? outputGradient : outputGradient.narrow(0, 0, observed.Length);
        autograd.backward(output, seed);
        return value * share;
    }
}
