using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>Keys of the elements of <c>strategies</c>, one member per strategy.</summary>
internal static class StrategySchemas
{
    private static readonly Field[] Shared =
    [
        new("name", new TextSchema("^[A-Za-z0-9][A-Za-z0-9 ._+-]{0,59}$", "1 to 60 letters, digits, spaces and . _ + -"),
            "The arm's name in results. Default: the published spelling."),
        new("optimiser", TrainingSchemas.Partial, "The sites' optimiser of this arm; what it leaves out is taken from training.optimiser."),
        new("rounds", Count(100_000), "Rounds of this arm. Default: training.rounds."),
    ];

    private static readonly Field[] FedOpt =
    [
        new("serverLearningRate", Rate, "Server step (eta).", true),
        new("beta1", Decay, "Decay of the first moment (default 0.9)."),
        new("beta2", Decay, "Decay of the second moment (default 0.99)."),
        new("tau", new NumberSchema(0, 1000, isMinExclusive: true), "Degree of adaptivity (default 1e-3)."),
        new("initialSecondMoment", new NumberSchema(0, 1e6), "Start of the second moment. Default: the strategy's own."),
    ];

    /// <summary>Published spelling of each kind.</summary>
    public static readonly ImmutableDictionary<string, string> PublishedNames = ImmutableDictionary.CreateRange(StringComparer.Ordinal,
        new KeyValuePair<string, string>[]
        {
            new("fedavg", "FedAvg"), new("fedprox", "FedProx"), new("scaffold", "Scaffold"), new("fedadagrad", "FedAdagrad"),
            new("fedadam", "FedAdam"), new("fedyogi", "FedYogi"), new("fedavgm", "FedAvgM"), new("cyclic", "Cyclic"),
            new("lbfgs", "L-BFGS"), new("custom", "Custom"),
        });

    public static readonly KindSchema Strategy = new(
        ("fedavg", "Federated averaging, McMahan et al. 2017.", Shared),
        ("fedprox", "FedProx, Li et al. 2020.",
            [.. Shared, new("mu", new NumberSchema(0, 1e6), "Weight of the proximal term (default 0.01).")]),
        ("scaffold", "SCAFFOLD, Karimireddy et al. 2020, with a round's mean gradient as the control variate.",
        [
            .. Shared,
            new("serverLearningRate", Rate, "Server step (default 1)."),
            new("weighting", ChoiceSchema.Of<ScaffoldWeighting>(), "samples (default), or uniform as in the paper."),
            new("holdControlsAtZero", Flag, "Test only: makes it FedAvg."),
        ]),
        ("fedadagrad", "FedAdagrad, Reddi et al. 2021.", [.. Shared, .. FedOpt]),
        ("fedadam", "FedAdam, Reddi et al. 2021.", [.. Shared, .. FedOpt]),
        ("fedyogi", "FedYogi, Reddi et al. 2021.", [.. Shared, .. FedOpt]),
        ("fedavgm", "FedAvgM, Hsu et al. 2019.",
        [
            .. Shared,
            new("momentum", Decay, "Server momentum (default 0.9)."),
            new("serverLearningRate", Rate, "Server step (default 1)."),
        ]),
        ("cyclic", "", Shared),
        ("custom", "A C# program's own strategy, for simulations only (docs/guides/researcher/csharp.md).",
            [.. Shared, new("description", new TextSchema(@"^\S.{0,499}$", "one line of text"), "What it does, for the report.", true)]),
        ("lbfgs", "Linear head fitted to convergence, Liu and Nocedal 1989; a round is one gradient of each site.",
        [
            .. Shared,
            new("ridge", new NumberSchema(0, 1e9),
                "The ridge penalty. It multiplies half the sum of the squared weights, which is added to the sum of the patients' losses. "
                    + "Default: 0.1 for each column."),
            new("chooseRidge", Flag,
                "In a cross-validation: slides and clinical variables get separate penalties, which training patients choose."),
            new("blendRidge", Flag, "Follows from chooseRidge: four other folds judge the penalties, and their fits are averaged."),
            new("tolerance", new NumberSchema(1, 100),
                "A fit on masked sums, or with chooseRidge, ends when its loss can hardly fall further. This multiplies that limit. "
                    + "Default: 1; for a number from slides, 10."),
        ]))
    {
        Retired = { ["cyclic"] = RetiredKeys.Cyclic },
    };
}
