namespace Lamella.Faults;

/// <summary>Follows a run with the sites' plain values: whole arrays, one after the other, without keys or files.</summary>
internal sealed class PlainSums
{
    /// <summary>Sites round each value to a multiple of 2^-27.</summary>
    private const double Scale = 1 << 27;

    /// <summary>What that rounding may change in a weight of a network.</summary>
    private const double Tolerance = 1e-5;

    private readonly RunPlan plan;
    private readonly GroundTruth truth;
    private readonly MaskedLayout layout;
    private readonly Memory<float>[] serverState;
    private float[] model;
    private FitState? fits;
    private ImmutableArray<string> dropped = [];

    public PlainSums(RunPlan plan, GroundTruth truth)
    {
        (this.plan, this.truth, layout) = (plan, truth, plan.Protocol.Plan[plan.Run.Strategy].Layout);
        model = plan.Model.InitialWeights(plan.Run.Seed)[..plan.Manifest.TotalCount];
        serverState = ToyTraining.InitialServerState(plan);
        Restart();
    }

    /// <summary>Enters a new attempt; returns whether the run starts again, as a regression does.</summary>
    public bool Restart()
    {
        (fits, dropped) = (layout.Fits?.Start(plan.Run.Seed), []);
        return fits is not null;
    }

    /// <summary>Takes the step of a round, and gets whether the coordinator has the same result.</summary>
    public bool Follows(RoundAggregated result, List<MaskedUpdate> updates) => updates[0].Order.Kind switch
    {
        RoundKind.Preparation => result.Aggregates == ToyTraining.NameOf(AddColumns(updates)),
        RoundKind.Counting => (dropped = layout.Codes!.Choose(Add(updates))).SequenceEqual(result.Totals!.Dropped!.Value),
        RoundKind.Tally => result.Totals!.Tally!.Value.SelectMany(total => total.Cells)
            .SequenceEqual(layout.Tally!.Read(layout.TallyRoundOf(result.Round), Add(updates)).SelectMany(total => total.Cells)),
        _ => fits is null ? FollowsNetwork(result, updates) : FollowsRegression(result, updates),
    };

    private static double[] Add(List<MaskedUpdate> updates) =>
        [.. Enumerable.Range(0, updates[0].Values.Length).Select(i => updates.Sum(u => Math.Round(u.Values[i] * Scale)) / Scale)];

    private byte[] AddColumns(List<MaskedUpdate> updates)
    {
        var columns = CovariateLayout.Summed(plan.Protocol).Length;
        using var file = new MemoryStream();
        ColumnSums.Add(updates.ConvertAll(u => ToyTraining.Sums(u.Site, u.Samples, columns)), columns).Write(file);
        return file.ToArray();
    }

    private bool FollowsRegression(RoundAggregated result, List<MaskedUpdate> updates)
    {
        layout.Fits!.Step(fits!, Add(updates), result.Round, updates.Sum(u => u.Samples), dropped);
        return layout.Fits.Encode(fits!).Select(ToyTraining.NameOf).SequenceEqual(result.ServerState.Prepend(result.Model));
    }

    private bool FollowsNetwork(RoundAggregated result, List<MaskedUpdate> updates)
    {
        var weights = updates.ConvertAll(u => plan.Strategy.Weigh(u.Samples));
        var delta = Average(first: 0);
        var control = plan.Strategy.HasControl ? Average(first: model.Length) : [];
        var next = new float[model.Length];
        plan.Strategy.Apply(model, delta, control, serverState, next);
        model = next;
        return IsClose(result.Model, model) && result.ServerState.Zip(serverState).All(v => IsClose(v.First, v.Second.ToArray()));

        double[] Average(int first) => [.. Enumerable.Range(first, model.Length)
            .Select(i => updates.Zip(weights, (u, weight) => weight * u.Values[i]).Sum() / weights.Sum())];
    }

    private bool IsClose(string blob, float[] due) => Safetensors.Read(new MemoryStream(truth.Models[blob]), plan.Manifest, "The model")
        .Zip(due).All(pair => Math.Abs(pair.First - pair.Second) <= Tolerance);
}
