using System.CommandLine;

namespace Lamella.EndToEnd.Tests;

public sealed class InterruptionTests
{
    [Fact]
    public async Task A_verb_that_takes_no_token_stops_too()
    {
        using var stop = new CancellationTokenSource();
        var (root, ended) = (new RootCommand(), new TaskCompletionSource());
        root.SetAction(_ =>
        {
            stop.Cancel();
            ended.Task.Wait();
        });

        var exit = await CommandRunner.RunAsync(root, [], TextWriter.Null, TextWriter.Null, stop.Token);
        ended.SetResult();

        Assert.Equal(2, exit);
    }

    [Fact]
    public async Task A_site_keeps_its_weights_while_an_interrupted_simulation_stops()
    {
        using var consortium = new TableConsortium();
        var study = Study.Load(consortium.StudyFile, consortium.Data, ["strategies=[{kind: fedavg}]", "inputs.standardise=none"]);
        var options = new SimulationOptions { Output = consortium.Output("interrupted") };
        using var stop = new CancellationTokenSource();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => Simulation.Simulation.RunAsync(study, options with { Progress = new StopAfterLastStep(stop) }, stop.Token));

        // The site reads its weights after the last step, so it can save them only if nobody has freed them.
        var updates = Directory.EnumerateFiles(options.Output, "update.safetensors", SearchOption.AllDirectories);
        Assert.Contains(updates, path => path.Contains(StopAfterLastStep.Site, StringComparison.Ordinal));
        var resumed = await Simulation.Simulation.RunAsync(study, options);
        var undisturbed = await Simulation.Simulation.RunAsync(study, options with { Output = consortium.Output("undisturbed") });
        Assert.Equal(undisturbed.Results.Runs.Select(run => run.ModelSha256), resumed.Results.Runs.Select(run => run.ModelSha256));
    }

    private sealed class StopAfterLastStep(CancellationTokenSource stop) : ISimulationProgress
    {
        public const string Site = "north";

        public void OnStepFinished(string arm, string site, int done, int total)
        {
            if (site == Site && done == total)
                stop.Cancel();
        }
    }
}
