namespace Lamella.Learning;

/// <summary>
/// Trains a head on a site's patients for a number of mini-batch steps. Strategies affect it only by a <c>LocalCorrection</c>. The same job
/// gives the same bytes on the same machine, alone or in parallel, in one piece or split. Synchronous and not thread-safe; several trainers
/// may run in parallel.
/// </summary>
internal sealed class LocalTrainer : IDisposable
{
    /// <summary>Patients per forward pass of a head that takes vectors.</summary>
    private const int PredictionBatch = 1024;

    private readonly ModelShape shape;
    private readonly TaskSpec task;
    private readonly TrainingSpec training;
    private readonly OptimiserSpec optimiserSpec;
    private readonly LearningOptions options;
    private readonly ITaskLoss loss;
    private readonly ParameterTensors parameters;
    private readonly HeadNetwork network;
    private readonly BagCache bags;
    private readonly bool ownsBags;
    private (IReadOnlyList<Example> Examples, RegressionGradient Gradient)? regression;

    /// <summary>Creates the trainer and its network.</summary>
    /// <param name="task">The prediction task.</param>
    /// <param name="training">Class weights, accumulation, clipping and tiles per step.</param>
    /// <param name="options">Settings for this machine; null: the defaults.</param>
    /// <param name="bags">Bags shared with other trainers, disposed by the caller; null: the trainer's own cache.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.EngineUnavailable"/>.</exception>
    public LocalTrainer(ModelShape shape, TaskSpec task, TrainingSpec training, OptimiserSpec? optimiser = null,
        LearningOptions? options = null, BagCache? bags = null)
    {
        (this.shape, this.task, this.training, optimiserSpec) = (shape, task, training, optimiser ?? training.Optimiser);
        this.options = options ?? LearningOptions.Default;
        TorchEngine.UseThreads(this.options.Threads);
        loss = TaskLosses.Create(task, training.ClassWeights);
        var device = this.options.Card ?? TorchEngine.Card;
        parameters = new ParameterTensors(shape.Manifest, device);
        network = new HeadNetwork(shape, parameters.Leaves, device);
        ownsBags = bags is null;
        this.bags = bags ?? new BagCache(this.options.CacheMegabytes);
    }

    /// <summary>Trains the head for the job's steps.</summary>
    /// <exception cref="LamellaException">
    /// <see cref="ErrorCodes.TrainingDiverged"/>: a loss or weight is not finite; <see cref="ErrorCodes.ManifestMismatch"/>: the weights
    /// belong to another model.
    /// </exception>
    public TrainingResult Train(TrainingJob job, Action<StepProgress>? progress = null, CancellationToken cancellation = default)
    {
        Load(job.Weights.Span);
        Check(job);
        var accumulate = Math.Max(1, training.Accumulate);
        var total = job.TotalSteps > 0 ? job.TotalSteps : job.FirstStep + job.Steps;
        var plan = new BatchPlan(job.Schedule, job.FirstStep * accumulate, job.Steps * accumulate);
        var optimiser = OutputOptimiser.Around(OptimiserFactory.Create(optimiserSpec, shape.Manifest.TotalCount, job.State),
            optimiserSpec, shape,
            job.FirstStep);
        var masks = new DropoutMasks(job.Draws.KeyOf(job.Seed, Purposes.Dropout));
        var tiles = training.TilesPerStep is { } most ? new TileDraws(job.Draws.KeyOf(job.Seed, Purposes.StepTiles), most) : null;
        using var inputs = new ExampleTensors(job.Examples, plan.Rows, plan.LargestBatch, shape, bags, tiles);
        using var gradient = CreateGradient(inputs, masks, plan.LargestBatch);
        var lossSum = 0.0;
        var meanGradient = new float[job.Correction.AdditiveGradient.Length];
        for (var done = 0; done < job.Steps; done++)
        {
            cancellation.ThrowIfCancellationRequested();
            var step = job.FirstStep + done;
            masks.Begin(step);
            tiles?.Begin(step);
            parameters.ClearGradients();
            var batchLoss = 0.0;
            for (var part = 0; part < accumulate; part++)
                batchLoss += gradient.Add(plan.Batch(done * accumulate + part), 1.0 / accumulate, cancellation);
            if (!double.IsFinite(batchLoss))
                throw Diverged(step, $"the loss is {batchLoss}");
            parameters.CollectGradients();
            GradientRules.Clip(parameters.Gradients, training.ClipGradient);
            for (var i = 0; i < meanGradient.Length; i++)
                meanGradient[i] += parameters.Gradients[i] / job.Steps;
            GradientRules.Correct(parameters.Gradients, parameters.Weights, job.Correction);
            optimiser.Step(parameters.Weights, parameters.Gradients, RateAt(step, total), optimiserSpec.GetDecay(step, total));
            parameters.UpdateLeaves();
            lossSum += batchLoss;
            progress?.Invoke(new StepProgress(done + 1, job.Steps, batchLoss));
        }

        var weights = parameters.Weights.ToArray();
        if (!Array.TrueForAll(weights, float.IsFinite))
            throw Diverged(job.FirstStep + job.Steps - 1, "weights are not finite");
        return new TrainingResult(weights, optimiser.State(), job.Steps == 0 ? 0 : lossSum / job.Steps, job.Steps, meanGradient);
    }

    /// <summary>Predicts raw outputs without dropout: logits, log-risks or numbers [patients x outputs], row-major.</summary>
    public float[] Predict(ReadOnlySpan<float> weights, IReadOnlyList<Example> examples, CancellationToken cancellation = default)
    {
        if (AveragedModel.Of(shape, weights) is { } averaged)
            return averaged.Predict(examples, Predict(averaged.Heads, examples, cancellation), cancellation);
        if (MembersOf(weights) is { } members)
            return members.Predict(examples, shape.Outputs, (head, some) => Predict(head, some, cancellation));
        Load(weights);
        var results = new float[examples.Count * shape.Outputs];
        int[] order = [.. Enumerable.Range(0, examples.Count)];
        var size = shape.UsesBags && shape.Input.Stage == Stage.Matrix ? 1 : Math.Min(PredictionBatch, Math.Max(1, examples.Count));
        using var off = no_grad();
        using var inputs = new ExampleTensors(examples, order, size, shape, bags);
        for (var at = 0; at < order.Length; at += size)
        {
            using var scope = NewDisposeScope();
            var rows = order.AsSpan(at, Math.Min(size, order.Length - at));
            var x = inputs.UsesBags ? inputs.NextBag(cancellation) : inputs.Vectors(rows);
            var covariates = inputs.Covariates(rows);
            var outputs = network.Forward(x, covariates, ForwardPass.Prediction);
            TensorMemory.Floats(outputs).CopyTo(results.AsSpan(at * shape.Outputs));
            inputs.Release();
        }

        return results;
    }

    /// <summary>
    /// Gets a score per tile: attention (gated, or of the class token), or the score that selects highest and lowest tiles ([tiles], or
    /// [tiles x outputs] for several classes). Null if the head has none.
    /// </summary>
    public float[]? TileScores(ReadOnlySpan<float> weights, Example example)
    {
        if (AveragedModel.Of(shape, weights) is { } averaged)
            return TileScores(averaged.Heads, example);
        if (MembersOf(weights) is { } members)
            return members.Average(example, head => TileScores(head, example));
        Load(weights);
        using var off = no_grad();
        using var scope = NewDisposeScope();
        using var inputs = new ExampleTensors([example], [0], 1, shape, bags);
        if (!inputs.UsesBags)
            return null;
        var pass = new ForwardPass { Explains = true };
        network.Forward(inputs.NextBag(default), inputs.Covariates([0]), pass);
        return pass.TileScores is { } scores ? TensorMemory.Floats(scores.contiguous()).ToArray() : null;
    }

    /// <summary>Gets how much each tile adds to each raw output, and the attention to it (<see cref="TileContributions"/>).</summary>
    /// <exception cref="ArgumentException">The head does not read tiles.</exception>
    public TileExplanation ExplainTiles(ReadOnlySpan<float> weights, Example example)
    {
        if (AveragedModel.Of(shape, weights) is { } averaged)
            return averaged.Explain(example, ExplainTiles(averaged.Heads, example));
        if (MembersOf(weights) is { } members)
            return members.Explain(example, head => ExplainTiles(head, example));
        Load(weights);
        using var scope = NewDisposeScope();
        using var inputs = new ExampleTensors([example], [0], 1, shape, bags);
        return inputs.UsesBags ? new TileContributions(shape, network).Of(inputs.NextBag(default), inputs.Covariates([0]))
            : throw new ArgumentException("The head does not read tiles.", nameof(example));
    }

    /// <summary>Computes the task's loss over all patients together; 0 for none.</summary>
    public double Loss(ReadOnlySpan<float> weights, IReadOnlyList<Example> examples, CancellationToken cancellation = default)
    {
        var outputs = Predict(weights, examples, cancellation);
        Outcome[] outcomes = [.. examples.Select(e => e.Outcome)];
        return loss.Evaluate(outputs, outcomes, loss.Normaliser(outcomes), new float[outputs.Length]);
    }

    /// <summary>
    /// Computes the mean loss per patient and its gradient [total count] for a linear head, in double precision over all patients at once.
    /// </summary>
    /// <param name="ridge">Weight of half the squared weights, per patient.</param>
    public (double Loss, double[] Gradient) Gradient(ReadOnlySpan<float> weights, IReadOnlyList<Example> examples, double ridge) =>
        RegressionOf(examples).At(weights, ridge);

    /// <summary>Gets the gradients of a linear head on some patients; those of the last call are kept.</summary>
    public RegressionGradient RegressionOf(IReadOnlyList<Example> examples)
    {
        if (regression?.Examples != examples)
            regression = (examples, new RegressionGradient(shape, task, training.ClassWeights, examples));
        return regression.Value.Gradient;
    }

    /// <summary>Computes the gradient of each raw output of each patient, without dropout [patients x outputs][places].</summary>
    /// <param name="places">The weights whose slopes are wanted.</param>
    internal double[][] GetOutputGradients(ReadOnlySpan<float> weights, IReadOnlyList<Example> examples, int[] places, DrawSource draws)
    {
        Load(weights);
        var tiles = training.TilesPerStep is { } most ? new TileDraws(draws.KeyOf(0, Purposes.StepTiles), most) : null;
        using var inputs = new ExampleTensors(examples, [.. Enumerable.Range(0, examples.Count)], 1, shape, bags, tiles);
        tiles?.Begin(0);
        var gradients = new List<double[]>();
        for (var patient = 0; patient < examples.Count; patient++)
        {
            using var scope = NewDisposeScope();
            var input = inputs.UsesBags ? inputs.NextBag(default) : inputs.Vectors([patient]);
            var outputs = network.Forward(input, inputs.Covariates([patient]), ForwardPass.Prediction);
            for (var output = 0; output < shape.Outputs; output++)
            {
                parameters.ClearGradients();
                outputs[0, output].backward(retain_graph: true);
                parameters.CollectGradients();
                var all = parameters.Gradients;
                var chosen = new double[places.Length];
                for (var i = 0; i < places.Length; i++)
                    chosen[i] = all[places[i]];
                gradients.Add(chosen);
            }

            inputs.Release();
        }

        return [.. gradients];
    }

    public void Dispose()
    {
        parameters.Dispose();
        if (ownsBags)
            bags.Dispose();
    }

    private static LamellaException Diverged(long step, string what) => new(
        ErrorCodes.TrainingDiverged, $"Training diverged at step {step}: {what}.",
        "Lower the learning rate, clip the gradient, or scale the inputs (standardise: declared).");

    /// <summary>Gets the heads of a finished model that has several; null for the weights of one head.</summary>
    private ModelMembers? MembersOf(ReadOnlySpan<float> weights) =>
        shape.Members > 1 && weights.Length == shape.Members * shape.Manifest.TotalCount
            ? new ModelMembers(weights.ToArray(), shape.Manifest.TotalCount) : null;

    private BatchGradient CreateGradient(ExampleTensors inputs, DropoutMasks masks, int largestBatch) =>
        new(network, loss, inputs, new ForwardPass { Masks = masks }, shape.Outputs, largestBatch);

    private void Load(ReadOnlySpan<float> weights)
    {
        if (weights.Length != shape.Manifest.TotalCount)
        {
            throw new LamellaException(ErrorCodes.ManifestMismatch,
                $"There are {weights.Length} weights, but the model needs {shape.Manifest.TotalCount}.",
                "Use the weights that were trained with this protocol.");
        }

        TorchEngine.UseThreads(options.Threads);
        weights.CopyTo(parameters.Weights);
        parameters.UpdateLeaves();
    }

    private void Check(TrainingJob job)
    {
        var correction = job.Correction;
        var count = shape.Manifest.TotalCount;
        if (correction.ProximalWeight != 0 && correction.Reference.Length != count)
            throw new ArgumentException($"The proximal reference has {correction.Reference.Length} values instead of {count}.",
                nameof(job));
        if (!correction.AdditiveGradient.IsEmpty && correction.AdditiveGradient.Length != count)
            throw new ArgumentException($"The additive gradient has {correction.AdditiveGradient.Length} values instead of {count}.",
                nameof(job));
    }

    private double RateAt(long step, long total) => optimiserSpec.Schedule == Schedule.Cosine
        ? optimiserSpec.LearningRate * 0.5 * (1 + Math.Cos(Math.PI * step / total))
        : optimiserSpec.LearningRate;
}
