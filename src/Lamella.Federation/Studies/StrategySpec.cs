using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>A federated strategy. Aggregation/ has a class of the same name for each.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(FedAvgSpec), "fedavg")]
[JsonDerivedType(typeof(FedProxSpec), "fedprox")]
[JsonDerivedType(typeof(ScaffoldSpec), "scaffold")]
[JsonDerivedType(typeof(FedAdagradSpec), "fedadagrad")]
[JsonDerivedType(typeof(FedAdamSpec), "fedadam")]
[JsonDerivedType(typeof(FedYogiSpec), "fedyogi")]
[JsonDerivedType(typeof(FedAvgMSpec), "fedavgm")]
[JsonDerivedType(typeof(CyclicSpec), "cyclic")]
[JsonDerivedType(typeof(LbfgsSpec), "lbfgs")]
[JsonDerivedType(typeof(CustomStrategySpec), "custom")]
public closed record StrategySpec
{
    /// <summary>Gets the strategy's name in results; unique within a study.</summary>
    public required string Name { get; init; }

    /// <summary>Gets the site optimiser; null: the protocol's.</summary>
    public OptimiserSpec? Optimiser { get; init; }

    /// <summary>Gets the number of rounds; null: the protocol's.</summary>
    public int? Rounds { get; init; }

    /// <summary>Describes how updates are combined, for the methods of a paper.</summary>
    internal virtual string Describe() => "weighted mean of the hospitals\u2019 models by patients (McMahan et al. 2017)";
}

/// <summary>Federated averaging, McMahan et al. 2017: x + sum of n_k/n times the sites' deltas.</summary>
public sealed record FedAvgSpec : StrategySpec;

/// <summary>FedProx, Li et al. 2020: FedAvg with mu/2 |w - x|^2 added to every site's loss.</summary>
public sealed record FedProxSpec : StrategySpec
{
    /// <summary>The weight for which a draft's learning rate leaves room.</summary>
    internal const double UsualMu = 0.01;

    /// <summary>Gets the weight of the proximal term, at least 0.</summary>
    public double Mu { get; init; } = UsualMu;

    internal override string Describe() => $"as FedAvg, with a proximal term of weight {Mu} (Li et al. 2020)";
}

/// <summary>How Scaffold weighs sites.</summary>
public enum ScaffoldWeighting
{
    /// <summary>Every site has the same weight, as in the paper.</summary>
    Uniform,

    /// <summary>By training samples.</summary>
    Samples,
}

/// <summary>SCAFFOLD, Karimireddy et al. 2020. A site's control variate is the mean gradient of its last round.</summary>
public sealed record ScaffoldSpec : StrategySpec
{
    /// <summary>Gets the server step on the averaged delta.</summary>
    public double ServerLearningRate { get; init; } = 1.0;

    /// <summary>Gets the weights of the sites.</summary>
    public ScaffoldWeighting Weighting { get; init; } = ScaffoldWeighting.Samples;

    /// <summary>Gets whether controls stay zero, which makes it FedAvg; only for tests.</summary>
    public bool HoldControlsAtZero { get; init; }

    internal override string Describe() => "SCAFFOLD (Karimireddy et al. 2020), with each hospital\u2019s mean gradient of the last round "
        + $"as its control variate, server learning rate {ServerLearningRate}, hospitals weighted "
        + (Weighting == ScaffoldWeighting.Uniform ? "equally" : "by patients");
}

/// <summary>Adaptive server optimisers of Reddi et al. 2021 (Algorithm 2), without bias correction.</summary>
public closed record FedOptSpec : StrategySpec
{
    /// <summary>Gets the server step (eta).</summary>
    public required double ServerLearningRate { get; init; }

    /// <summary>Gets the decay of the first moment.</summary>
    public double Beta1 { get; init; } = 0.9;

    /// <summary>Gets the decay of the second moment (Adam and Yogi).</summary>
    public double Beta2 { get; init; } = 0.99;

    /// <summary>Gets the degree of adaptivity, added to the root of the second moment.</summary>
    public double Tau { get; init; } = 1e-3;

    /// <summary>Gets the start of the second moment; the paper recommends at least tau^2.</summary>
    public double? InitialSecondMoment { get; init; }

    internal override string Describe() => $"adaptive server optimiser (Reddi et al. 2021), server learning rate {ServerLearningRate}, "
        + $"beta {Beta1}{(this is FedAdagradSpec ? "" : $", {Beta2}")}, tau {Tau}";
}

/// <summary>FedAdagrad: v = v + d^2.</summary>
public sealed record FedAdagradSpec : FedOptSpec;

/// <summary>FedAdam: v = b2 v + (1 - b2) d^2.</summary>
public sealed record FedAdamSpec : FedOptSpec;

/// <summary>FedYogi: v = v - (1 - b2) d^2 sign(v - d^2).</summary>
public sealed record FedYogiSpec : FedOptSpec;

/// <summary>FedAvgM, Hsu et al. 2019: server momentum v = b v + d, x = x + eta v.</summary>
public sealed record FedAvgMSpec : StrategySpec
{
    /// <summary>Gets the server momentum, 0 to below 1.</summary>
    public double Momentum { get; init; } = 0.9;

    /// <summary>Gets the server step.</summary>
    public double ServerLearningRate { get; init; } = 1.0;

    internal override string Describe() => $"server momentum {Momentum} (Hsu et al. 2019), server learning rate {ServerLearningRate}";
}

/// <summary>A retired strategy, which only stored protocols have.</summary>
internal sealed record CyclicSpec : StrategySpec;

/// <summary>A program's own strategy. Only a simulation can run it, because no code travels to hospitals.</summary>
public sealed record CustomStrategySpec : StrategySpec
{
    /// <summary>Gets what it does, for the report's methods.</summary>
    public required string Description { get; init; }

    /// <summary>Gets its code; null in a protocol that was read from a file.</summary>
    [JsonIgnore]
    public ICustomStrategy? Code { get; init; }

    internal override string Describe() => $"{Description} (the authors\u2019 own code, which the protocol does not contain)";
}

/// <summary>
/// Fits a linear head to convergence by the sites' gradients, L-BFGS of Liu and Nocedal 1989. Hospitals' own models and the pooled one are
/// fitted likewise.
/// </summary>
public sealed record LbfgsSpec : StrategySpec
{
    /// <summary>Maximum number of rounds: each is one more equation about the same patients.</summary>
    public const int MaxRounds = 40;

    /// <summary>With fewer rounds hardly any fit converges.</summary>
    public const int MinUsefulRounds = 10;

    internal const double ColumnRidge = 0.1;

    /// <summary>
    /// Gets the weight of half the sum of squared weights, beside the sum of the patients' losses; null: .1 for each
    /// column, so that the logit of most patients stays within a few units.
    /// </summary>
    public double? Ridge { get; init; }

    /// <summary>
    /// Gets whether slides and clinical variables have separate penalties, which each fold of a cross-validation chooses on its training
    /// patients. Null: no.
    /// </summary>
    public bool? ChooseRidge { get; init; }

    /// <summary>Gets whether <see cref="ChooseRidge"/> averages the penalties by their losses. A new protocol always does.</summary>
    public bool? BlendRidge { get; init; }

    /// <summary>Gets by how much the penalised loss may still fall when a fit ends, as a multiple of the usual limit. Null: 1.</summary>
    public double? Tolerance { get; init; }

    /// <summary>Gets the penalty for a model.</summary>
    internal double RidgeFor(ModelShape shape) => Ridge ?? ColumnRidge * (shape.Covariates + (shape.UsesBags ? shape.Input.Width : 0));

    internal override string Describe() =>
        "a regression fitted with L-BFGS (Liu and Nocedal 1989) on the gradient over all training patients";
}
