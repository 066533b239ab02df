namespace Lamella.Federation;

/// <summary>Creates the strategy for a spec: the only place that knows all strategies.</summary>
internal static class FederatedStrategies
{
    public static IFederatedStrategy Create(StrategySpec spec) => spec switch
    {
        FedAvgSpec s => new FedAvg(s),
        FedProxSpec s => new FedProx(s),
        ScaffoldSpec s => new Scaffold(s),
        FedAdagradSpec s => new FedAdagrad(s),
        FedAdamSpec s => new FedAdam(s),
        FedYogiSpec s => new FedYogi(s),
        FedAvgMSpec s => new FedAvgM(s),
        LbfgsSpec s => new Lbfgs(s),
        CustomStrategySpec s => new CustomStrategy(s),
        CyclicSpec => throw new ArgumentException("Cyclic training is retired.", nameof(spec)),
    };
}
