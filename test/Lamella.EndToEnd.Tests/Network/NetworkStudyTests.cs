namespace Lamella.EndToEnd.Tests;

/// <summary>Studies over real sockets with mutual TLS.</summary>
public class NetworkStudyTests
{
    public static TheoryData<string> Strategies => ["FedAvg", "Scaffold"];

    [Theory]
    [MemberData(nameof(Strategies))]
    public async Task A_study_over_the_network_gives_the_same_bytes_as_a_simulated_one(string name)
    {
        StrategySpec spec = name switch
        {
            "Scaffold" => new ScaffoldSpec { Name = name },
            _ => new FedAvgSpec { Name = name },
        };
        using var study = new SmallFederation { Spec = spec };
        var simulated = await study.RunAsync();
        await using var federation = new NetworkFederation(study);
        await federation.BeginAsync();
        await federation.EndWithAsync(simulated.Result.Model);
    }

    [Fact]
    public async Task A_coordinator_and_a_site_that_start_again_in_the_middle_change_nothing()
    {
        using var study = new SmallFederation { Training = SmallFederation.Sgd(6, 4) };
        var simulated = await study.RunAsync();
        await using var federation = new NetworkFederation(study);
        var (second, fourth) = (new TaskCompletionSource(), new TaskCompletionSource());
        federation.OnEvent = e =>
        {
            if (e is SiteStarted { Round: 2 })
                second.TrySetResult();
            if (e is SiteStarted { Round: 4 })
                fourth.TrySetResult();
        };
        await federation.BeginAsync();
        await second.Task.WaitAsync(Eventually.Longest);
        await federation.StopCoordinatorAsync();
        await federation.StartCoordinatorAsync();
        await fourth.Task.WaitAsync(Eventually.Longest);
        await federation.StopSiteAsync("beta");
        await federation.StartSiteAsync("beta");
        await federation.EndWithAsync(simulated.Result.Model);
    }
}
