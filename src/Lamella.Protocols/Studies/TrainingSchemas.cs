using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>Keys of the sections <c>training</c> and <c>baselines</c>.</summary>
internal static class TrainingSchemas
{
    /// <summary>An optimiser of a strategy or of the baselines: what it leaves out is taken from <c>training.optimiser</c>.</summary>
    public static readonly GroupSchema Partial = Optimiser(whole: false);

    /// <summary>The section <c>training</c>.</summary>
    public static readonly GroupSchema Training = new(
        new("rounds", CountOrZero(100_000), "Rounds of federated training; 0: only test the model in start.", true),
        new("roundSteps", Count(10_000_000), "Mini-batch steps per site and round; give either roundSteps or roundEpochs."),
        new("roundEpochs", Count(100_000), "Passes over a site's training patients per round."),
        new("batch", Count(1_000_000), "Patients per mini-batch.", true),
        new("accumulate", Count(10_000), "Mini-batches whose gradients are averaged before a step (default 1)."),
        new("tilesPerStep", Count(1_000_000),
            "At most this many tiles of a patient in a training step, drawn again at each. Default: all."),
        new("optimiser", Optimiser(whole: true), "The sites' optimiser.", true),
        new("classWeights", new ListSchema(new NumberSchema(0, 1e6, isMinExclusive: true), 2, 1000),
            "Loss weight per class (binary: negative, positive)."),
        new("clipGradient", new NumberSchema(0, 1e9), "Norm to which a batch's gradient is clipped; 0: not clipped."),
        new("earlyStopping", StoppingSchema(), "Stop when the loss of held-out training patients no longer falls."),
        RetiredSchema.Key("updatePrecision", Text, RetiredKeys.UpdatePrecision.Remedy),
        RetiredSchema.Key("keepLocal", Texts, RetiredKeys.KeepLocal.Remedy));

    /// <summary>The section <c>baselines</c>.</summary>
    public static readonly GroupSchema Baselines = new(
        new("local", Flag, "Train each site alone (default true)."),
        new("ensemble", Flag, "Mean of the local models, in simulations only (default true)."),
        new("pooled", Flag, "Train on all sites' rows together; in simulation only (default true)."),
        RetiredSchema.Key("leftOut", Flag, RetiredKeys.LeftOut.Remedy),
        RetiredSchema.Key("fineTuned", Flag, RetiredKeys.FineTuned.Remedy),
        new("epochs", CountOrZero(1_000_000), "Passes over the training patients; 0: as many steps as the federated arms."),
        new("batch", CountOrZero(1_000_000), "Batch; 0: as federated."),
        new("optimiser", Partial, "Optimiser; what it leaves out is taken from training.optimiser."));

    private static GroupSchema StoppingSchema() => new(
        new("on", ChoiceSchema.Of<StoppingData>(),
            "Whose data decide: siteHoldout (default), a share of each site's own training patients."),
        new("share", new NumberSchema(0, 0.5, isMinExclusive: true, isMaxExclusive: true), "Share of training patients held out; "
            + "give either this or split.validationShare."),
        new("minPatients", Count(1_000_000), "With share: the fewest patients that a hospital holds out (default 1)."),
        new("minRounds", Count(100_000), "Rounds that are trained whatever the loss does. By default, patience counts from the start."),
        new("patience", Count(100_000), "Rounds without a better loss before training stops.", true));

    private static GroupSchema Optimiser(bool whole) => new(
        new("kind", ChoiceSchema.Of<OptimiserKind>(), whole ? "sgd, adam (default) or adamW." : "sgd, adam or adamW."),
        new("learningRate", Rate, "Learning rate.", whole),
        new("momentum", Decay, "Momentum of sgd (default 0)."),
        new("weightDecay", new NumberSchema(0, 1000), "Weight decay (default 0)."),
        new("risingDecay", Flag, "The decay rises evenly from 0 to weightDecay over all steps (default false)."),
        new("beta1", Decay, "Adam: decay of the first moment (default 0.9)."),
        new("beta2", Decay, "Adam: decay of the second moment (default 0.999)."),
        new("epsilon", new NumberSchema(0, 1, isMinExclusive: true), "Adam: added to the root of the second moment (default 1e-8)."),
        new("schedule", ChoiceSchema.Of<Schedule>(), "constant (default) or cosine: half a cosine to zero over the whole run."),
        new("keepState", Flag, "Keep momentum and moments at the site from round to round (default false)."));
}
