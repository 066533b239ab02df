namespace Lamella.EndToEnd.Tests;

/// <summary>A simulation takes the path of a deployed study.</summary>
public sealed class SimulatedPolicyTests : IDisposable
{
    private readonly TableConsortium consortium = new(patients: 100);
    private readonly Notes notes = new();

    private string Output => consortium.Output("out");

    [Fact]
    public async Task Simulated_sites_sign_the_figures_that_the_report_shows()
    {
        var outcome = await RunAsync(OpenPolicy());
        var scores = ReadScores();
        Assert.Equal(outcome.Results.Runs.Count(r => r.Arm == ArmNames.Federated) * scores.DistinctBy(s => s.Site).Count(),
            scores.Count(s => s.Arm == ArmNames.Federated));
        Assert.Contains(scores, s => s.Arm == ArmNames.OwnModels);
        foreach (var score in scores)
        {
            var run = outcome.Results.Runs.Single(r => r.Seed == score.Run.Seed && (score.Arm == ArmNames.OwnModels
                ? r.Arm == ArmNames.Local(score.Site) : (r.Arm, r.Strategy) == (score.Arm, score.Run.Strategy)));

            // The hash of a model that stays at its hospital is salted.
            Assert.Equal(score.Arm == ArmNames.Federated, run.ModelSha256 == score.Model);
            Assert.Equal(run.Metrics.Where(m => m.Scope == ScopeNames.Site(score.Site))
                .Select(m => new ScoredMetric(m.Name, Short(m.Value), Short(m.Low), Short(m.High))), score.Metrics);
        }
    }

    [Fact]
    public async Task Sites_sign_no_figures_that_their_policy_keeps()
    {
        var policy = OpenPolicy();
        await RunAsync(policy with { Metrics = policy.Metrics.Remove(SiteMetrics.TestMetrics) });
        Assert.Empty(ReadScores());
        Assert.Contains(notes.Lines, note => note.Contains("does not allow test-metrics", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(500, 1, "updates.minimumPatients")]
    [InlineData(1, 50, "smallestCell")]
    public async Task What_hospitals_would_refuse_is_refused_before_anything_is_written(int patients, int cell, string key)
    {
        var policy = OpenPolicy() with { MinPatients = patients, MinCellSize = cell };
        var fault = await Assert.ThrowsAsync<LamellaException>(() => RunAsync(policy));
        Assert.Equal(ErrorCodes.PolicyRefused, fault.Code);
        Assert.Contains(key, fault.Fault);
        Assert.False(Directory.Exists(Output));
    }

    [Fact]
    public async Task A_seed_that_hospitals_have_not_approved_is_refused()
    {
        var fault = await Assert.ThrowsAsync<LamellaException>(() => RunAsync(OpenPolicy(), 1, 77));
        Assert.Contains("and not 77.", fault.Fault);
    }

    public void Dispose() => consortium.Dispose();

    private static SitePolicy OpenPolicy() => DefaultPolicy.Starting with
    {
        MinBatchSize = null,
        MaxRebuiltPatients = null,
        MaxWidth = null,
        MaxDropout = null,
        MinCellSize = 1,
        MinPatients = 1,
    };

    private static double? Short(double? value) => value is { } known ? Math.Round(known, 4) : null;

    private Task<StudyOutcome> RunAsync(SitePolicy policy, params ulong[] seeds) => Simulation.Simulation.RunAsync(
        Study.Load(consortium.StudyFile, consortium.Data),
        new SimulationOptions { Output = Output, Policy = policy, Seeds = seeds, Progress = notes });

    private List<ModelScored> ReadScores()
    {
        using var ledger = new SqliteEventStore(Path.Combine(Output, "state", "federation", "ledger.db"));
        return [.. ledger.Read(0).Select(entry => EventEncoding.Decode(entry.Body.AsSpan())).OfType<ModelScored>()];
    }

    private sealed class Notes : ISimulationProgress
    {
        public List<string> Lines { get; } = [];

        public void WriteNote(string text) => Lines.Add(text);
    }
}
