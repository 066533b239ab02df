using Microsoft.Extensions.Logging;

namespace Lamella.EndToEnd.Tests;

/// <summary>What the coordinator's people learn when a hospital loses its connection.</summary>
public class LostSiteTests
{
    private const int Lost = 2011;

    [Fact]
    public async Task A_lost_hospital_is_in_log_metrics_and_health_at_once_and_so_is_the_run_that_waits_for_it()
    {
        using var study = new SmallFederation
        {
            Training = new TrainingSpec
            {
                Rounds = 200,
                RoundSteps = 4,
                Batch = 3,
                Optimiser = new OptimiserSpec { Kind = OptimiserKind.Sgd, LearningRate = 0.1 }
            }
        };

        // The coordinator's clock is paused, so nothing below can wait for a timer of the coordinator.
        await using var federation = new NetworkFederation(study) { Metrics = "127.0.0.1:0", Time = new ManualTime() };
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        federation.OnEvent = e =>
        {
            if (e is SiteStarted)
                started.TrySetResult();
        };
        await federation.BeginAsync();
        await started.Task.WaitAsync(Eventually.Longest);
        using var scrape = new Scrape(federation.Coordinator.Operations!);
        Assert.Equal(1, (await scrape.MetricsAsync())["lamella_site_connected{site=\"beta\"}"]);
        Assert.Equal(HealthVerdict.Pass, await VerdictAsync(federation, "sites"));

        await federation.StopSiteAsync("beta");
        await Eventually.HoldsAsync(() => federation.Coordinator.Log.Any(m => m.Number == Lost));
        Assert.Equal(LogLevel.Warning, federation.Coordinator.Log.Single(m => m.Number == Lost).Level);
        var seen = await scrape.MetricsAsync();
        Assert.Equal((0, 1, 2), (seen["lamella_site_connected{site=\"beta\"}"], seen["lamella_site_connected{site=\"alpha\"}"],
            seen["lamella_sites_connected"]));
        Assert.Equal(HealthVerdict.Warn, await VerdictAsync(federation, "sites"));
        await Eventually.HoldsAsync(async () => await VerdictAsync(federation, "runs") == HealthVerdict.Warn, Eventually.Longest);

        // The coordinator itself can work: a hospital that is away does not make it unready.
        Assert.Equal("ready\n", (await scrape.GetAsync("ready")).Text);
        await federation.StartSiteAsync("beta");
        await federation.UntilUpAsync("beta");
        Assert.Equal(HealthVerdict.Pass, await VerdictAsync(federation, "sites"));
    }

    private static async Task<HealthVerdict> VerdictAsync(NetworkFederation federation, string check) =>
        (await federation.Coordinator.ShowAsync()).Health.Single(f => f.Check == check).Verdict;
}
