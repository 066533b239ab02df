using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>Learning-rate schedule over the steps of a whole run.</summary>
public enum Schedule
{
    /// <summary>The same rate throughout.</summary>
    Constant,

    /// <summary>Half a cosine from the rate to zero over all steps.</summary>
    Cosine,
}

/// <summary>The optimiser's rule.</summary>
public enum OptimiserKind
{
    /// <summary>Stochastic gradient descent, optional momentum (as in PyTorch: v = m v + g, w -= lr v).</summary>
    Sgd,

    /// <summary>Adam, Kingma and Ba 2015, bias-corrected; weight decay added to the gradient.</summary>
    Adam,

    /// <summary>AdamW, Loshchilov and Hutter 2019: decoupled weight decay.</summary>
    AdamW,
}

/// <summary>The site's optimiser.</summary>
public sealed record OptimiserSpec
{
    /// <summary>Gets the rule.</summary>
    public OptimiserKind Kind { get; init; } = OptimiserKind.Adam;

    /// <summary>Gets the learning rate, above 0.</summary>
    public required double LearningRate { get; init; }

    /// <summary>Gets the momentum of SGD, 0 to below 1.</summary>
    public double Momentum { get; init; }

    /// <summary>Gets the weight decay, at least 0.</summary>
    public double WeightDecay { get; init; }

    /// <summary>Gets whether the decay rises evenly from 0 to <see cref="WeightDecay"/> over all steps. Null: it is constant.</summary>
    public bool? RisingDecay { get; init; }

    /// <summary>Gets the decay of the first moment (Adam).</summary>
    public double Beta1 { get; init; } = 0.9;

    /// <summary>Gets the decay of the second moment (Adam).</summary>
    public double Beta2 { get; init; } = 0.999;

    /// <summary>Gets the term added to the root of the second moment (Adam).</summary>
    public double Epsilon { get; init; } = 1e-8;

    /// <summary>Gets the schedule of the rate.</summary>
    public Schedule Schedule { get; init; } = Schedule.Constant;

    /// <summary>Gets whether momentum and moments are kept at the site between rounds; otherwise each round starts without them.</summary>
    public bool KeepState { get; init; }

    /// <summary>Gets the largest share of a weight that the decay removes in one step.</summary>
    internal double MaxDecayedShare
    {
        get
        {
            // The decay is highest when the rate has fallen: t (1 + cos(pi t)) / 2 stays below this between 0 and 1.
            const double Peak = 0.2623;
            var factor = RisingDecay is true && Schedule == Schedule.Cosine ? Peak : 1;
            return factor * LearningRate * WeightDecay;
        }
    }

    /// <summary>Gets the weight decay in one of a run's steps, counted from 0.</summary>
    internal double GetDecay(long step, long total) => RisingDecay is true ? WeightDecay * step / total : WeightDecay;
}

/// <summary>The data that decide about early stopping.</summary>
public enum StoppingData
{
    /// <summary>
    /// A validation set from each site's own training patients; sites report its loss, and the mean over patients decides.
    /// </summary>
    SiteHoldout,
}

/// <summary>Ends training when the validation loss no longer falls.</summary>
/// <param name="On">The data that decide.</param>
/// <param name="Share">Share of training patients in the validation set, above 0 and below .5.</param>
/// <param name="Patience">Rounds without a better loss before training stops; the best round's model is used.</param>
public sealed record EarlyStopping(StoppingData On, double Share, int Patience)
{
    /// <summary>
    /// Gets the rounds that are trained whatever the loss does, since attention may find what matters only after the loss has risen. The
    /// untrained model is then never kept. Null: patience counts from the start.
    /// </summary>
    public int? MinRounds { get; init; }

    /// <summary>Gets the minimum size of a hospital's validation set, whose loss is a reported figure; null: one patient.</summary>
    public int? MinPatients { get; init; }

    /// <summary>Gets how many of a hospital's training patients are set aside.</summary>
    public int CountValidation(int patients) =>
        patients < 2 ? 0 : Math.Min(patients - 1, Math.Max(MinPatients ?? 1, (int)Math.Round(Share * patients)));

    /// <summary>Gets whether a round, counted from 1, judges the model that it starts from.</summary>
    public bool Judges(int round) => round > 1 || MinRounds is null;

    /// <summary>Gets whether training ends after a round, given the round that judged the best model.</summary>
    public bool StopsAfter(int round, int bestRound) => round > (MinRounds ?? 0) && round - bestRound > Patience;
}

/// <summary>The training settings.</summary>
public sealed record TrainingSpec
{
    /// <summary>Gets the rounds of federated training.</summary>
    public required int Rounds { get; init; }

    /// <summary>Gets the mini-batch steps per site and round; 0 when <see cref="RoundEpochs"/> is given.</summary>
    public int RoundSteps { get; init; }

    /// <summary>Gets the passes over a site's training patients per round; 0 when <see cref="RoundSteps"/> is given.</summary>
    public int RoundEpochs { get; init; }

    /// <summary>Gets the patients per mini-batch.</summary>
    public required int Batch { get; init; }

    /// <summary>Gets the maximum number of a patient's tiles in a training step, drawn again at each; null: all.</summary>
    public int? TilesPerStep { get; init; }

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal string? UpdatePrecision { get; init; }

    /// <summary>Gets the number of mini-batches whose gradients are averaged before a step; 1: no averaging.</summary>
    public int Accumulate { get; init; } = 1;

    /// <summary>Gets the site optimiser.</summary>
    public required OptimiserSpec Optimiser { get; init; }

    /// <summary>Gets the loss weight per class (binary: negative, positive); empty: 1 each.</summary>
    public ImmutableArray<double> ClassWeights { get; init; } = [];

    /// <summary>Gets the norm to which a batch's gradient is clipped; 0: not clipped.</summary>
    public double ClipGradient { get; init; }

    /// <summary>Gets the early-stopping settings; null: none.</summary>
    public EarlyStopping? EarlyStopping { get; init; }

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal ImmutableArray<string> KeepLocal { get; init; } = [];

    /// <summary>
    /// Gets the number of optimiser steps in <paramref name="epochs"/> passes of a schedule, each step using <see cref="Accumulate"/>
    /// batches.
    /// </summary>
    internal int StepsOf(int epochs, IBatchSchedule schedule) => checked(((epochs * schedule.StepsPerEpoch) + Accumulate - 1) / Accumulate);
}

/// <summary>The models to compare the federated ones with.</summary>
public sealed record BaselineSpec
{
    /// <summary>Gets whether each site also trains alone.</summary>
    public bool Local { get; init; } = true;

    /// <summary>Gets whether the mean of the local models is scored.</summary>
    public bool Ensemble { get; init; } = true;

    /// <summary>Gets whether a model is trained on all sites' rows together; possible only in simulations.</summary>
    public bool Pooled { get; init; } = true;

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal bool? LeftOut { get; init; }

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal bool? FineTuned { get; init; }

    /// <summary>
    /// Gets the number of passes over the training patients for local and pooled models; 0: rounds x steps as in the federated runs.
    /// </summary>
    public int Epochs { get; init; }

    /// <summary>Gets the batch size for these models; 0: as federated.</summary>
    public int Batch { get; init; }

    /// <summary>Gets the optimiser for these models; null: as federated.</summary>
    public OptimiserSpec? Optimiser { get; init; }
}

/// <summary>The reporting settings.</summary>
public sealed record ReportingSpec
{
    /// <summary>Gets the smallest cell: metrics are withheld if a class (or outcome group) has fewer test patients at a site.</summary>
    public int MinimumCell { get; init; } = 5;

    /// <summary>Gets the number of bootstrap replicates of each interval.</summary>
    public int Bootstrap { get; init; } = 1000;

    /// <summary>Gets the rule that decides whether the federated model is better; null: a margin of .05.</summary>
    public VerdictSpec? Verdict { get; init; }

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    internal int? ProbabilityBins { get; init; }

    /// <summary>
    /// Gets the kinds of tissue among which pathologists choose for the tiles that decide a model's results
    /// (docs/guides/pathologist/review-tiles.md); null:
    /// sites send no such counts.
    /// </summary>
    public ImmutableArray<string>? TileCategories { get; init; }

    /// <summary>Gets whether outcomes are permuted within each site before training, as a negative control; only for tests.</summary>
    public bool PermuteOutcome { get; init; }
}

/// <summary>How the federated model is compared with the hospitals' own (docs/explanations/verdicts.md).</summary>
public sealed record VerdictSpec
{
    /// <summary>Gets the difference in the first metric that does not matter; null: the study does not ask for "not inferior".</summary>
    public double? Margin { get; init; }
}
