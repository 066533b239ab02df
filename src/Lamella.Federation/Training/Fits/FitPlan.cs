namespace Lamella.Federation;

/// <summary>
/// The server's optimiser for sums of gradients, with all fits of a run in one vector. A step is a pure function of the state and the sum,
/// in scalar arithmetic, so that coordinator and sites compute the same bytes.
/// </summary>
internal abstract class FitPlan
{
    private readonly ParameterManifest model, weights, memory;

    /// <param name="extra">Parameters of a fit beyond the model's.</param>
    /// <param name="vectors">Vectors that the optimiser remembers for each fit.</param>
    /// <param name="finished">The parameters of the model, if it has several members.</param>
    private protected FitPlan(ModelShape shape, int fits, Variable? outcome, int extra, int vectors, ParameterManifest? finished = null)
    {
        (model, Count, Size, Outcome) = (finished ?? shape.Manifest, fits, shape.Manifest.TotalCount + extra, outcome);
        weights = new([new("weights", [Count, Size], InitLaw.Zeros, 0), new("stopped", [Count], InitLaw.Zeros, 0)]);
        memory = new([new("memory", [Count, vectors, Size], InitLaw.Zeros, 0)]);
        Format = new VectorFormat(new ParameterManifest([new("gradients", [Count, Size], InitLaw.Zeros, 0)]), [""]);
    }

    private protected FitPlan(TrainingMethod method, int extra, int vectors) : this(method.Shape, FoldFits.Count(method.Model),
        method.Model.Task is RegressionTask task ? method.Model.Dictionary.First(v => v.Name == task.Outcome) : null, extra, vectors,
        method.Shape.Heads)
    {
    }

    /// <summary>Gets the number of fits.</summary>
    public int Count { get; }

    /// <summary>Gets the number of parameters of a fit; those of the model come first.</summary>
    public int Size { get; }

    /// <summary>Gets the format of a site's gradients.</summary>
    public VectorFormat Format { get; }

    /// <summary>Gets the unit of gradients: the declared spread of a numeric outcome, else 1.</summary>
    public double Unit => Outcome?.Spread ?? 1;

    /// <summary>Gets the number of values of the largest file of the state.</summary>
    internal long MaxStateValues => Math.Max(weights.TotalCount, memory.TotalCount);

    /// <summary>Gets the size of the file with the weights of all fits, in bytes.</summary>
    internal long WeightsBytes => new VectorFormat(weights, [""]).Length;

    /// <summary>Gets a numeric outcome; null for other tasks.</summary>
    private protected Variable? Outcome { get; }

    /// <summary>Gets the state before the first round.</summary>
    public FitState Start(ulong seed) =>
        new([.. Enumerable.Repeat(GetFirstWeights(seed), Count).SelectMany(w => w)], new float[Count], new float[memory.TotalCount]);

    /// <summary>Takes one step of every fit that has not ended; changes the state in place.</summary>
    /// <param name="sums">The gradients of all sites [fits, size], in <see cref="Unit"/>.</param>
    /// <param name="round">The round, from 1.</param>
    /// <param name="patients">The training patients that the sites report.</param>
    /// <param name="dropped">The clinical columns whose weights stay 0.</param>
    /// <exception cref="LamellaException">A weight is not finite.</exception>
    public void Step(FitState state, ReadOnlySpan<double> sums, int round, long patients, ImmutableArray<string> dropped)
    {
        var vectors = state.Memory.Length / (Count * Size);
        for (var fit = 0; fit < Count; fit++)
        {
            var remembered = Enumerable.Range(fit * vectors, vectors).Select(v => state.Memory.AsMemory(v * Size, Size)).ToArray();
            var gradient = new SummedGradient(sums.Slice(fit * Size, Size).ToArray(), round, patients, dropped);
            if (state.Stopped[fit] == 0 && !TryStep(state.Weights.AsSpan(fit * Size, Size), gradient with { Fit = fit }, remembered))
                state.Stopped[fit] = 1;
        }

        if (!Array.TrueForAll(state.Weights, float.IsFinite))
            throw new LamellaException(ErrorCodes.TrainingDiverged, "The next model is not finite.",
                "Scale the inputs (standardise: declared), or raise the strategy's ridge.");
    }

    /// <summary>Gets the files of a state: the model, the weights of all fits, and the optimiser's memory.</summary>
    public ImmutableArray<byte[]> Encode(FitState state) => [ToFile(model, GetModel(state)),
        ToFile(weights, [.. state.Weights, .. state.Stopped]), ToFile(memory, state.Memory)];

    /// <summary>Reads a state from the last two of its files.</summary>
    public FitState Read(Stream fits, Stream? remembered = null)
    {
        var values = Safetensors.Read(fits, weights, "The fits");
        return new FitState(values[..^Count], values[^Count..],
            remembered is null ? [] : Safetensors.Read(remembered, memory, "The optimiser's memory"));
    }

    /// <summary>Takes in one place the steps that coordinator and sites otherwise take between them, one in each round.</summary>
    /// <returns>The model, and the number of gradients.</returns>
    internal (float[] Weights, int Rounds) Run(GradientSource source, ulong seed, int maxRounds, long patients)
    {
        var (state, round) = (Start(seed), 0);
        while (round < maxRounds && state.Stopped.Contains(0))
            Step(state, source(state, ++round), round, patients, []);
        return (GetModel(state), round);
    }

    /// <summary>Gets the model that the run would end with now.</summary>
    private protected virtual float[] GetModel(FitState state) => state.Weights[..model.TotalCount];

    private protected abstract float[] GetFirstWeights(ulong seed);

    /// <summary>Takes a step of one fit; returns false, and changes nothing, if the fit has ended.</summary>
    private protected abstract bool TryStep(Span<float> current, SummedGradient gradient, Memory<float>[] remembered);

    private static byte[] ToFile(ParameterManifest manifest, float[] values)
    {
        using var file = new MemoryStream();
        Safetensors.Write(file, manifest, values);
        return file.ToArray();
    }

    private protected sealed record SummedGradient(double[] Sums, int Round, long Patients, ImmutableArray<string> Dropped, int Fit = 0);
}
