namespace Lamella.EndToEnd.Tests;

/// <summary>
/// Patients' rows read out of updates by division, as a hospital tries it before it approves: SGD, which hides least, over 20 rounds.
/// </summary>
public sealed class UpdateLeakTests : IDisposable
{
    private readonly TableConsortium hospitals = new();

    public void Dispose() => hospitals.Dispose();

    [Fact]
    public void A_wide_layer_with_strong_dropout_gives_every_patient_away() =>
        Assert.All(Leaks("mlp, hidden: [1024], dropout: 0.9", batch: 2, steps: 28), l => Assert.Equal(l.Patients, l.Rebuilt));

    [Fact]
    public void An_ordinary_network_gives_some_away() =>
        Assert.All(Leaks("mlp, hidden: [128, 64], dropout: 0.25", batch: 8, steps: 8), l => Assert.InRange(l.Rebuilt, 1, l.Patients));

    [Fact]
    public void A_logistic_regression_gives_none_away() =>
        Assert.All(Leaks("logistic", batch: 8, steps: 8), l => Assert.Equal(0, l.Rebuilt));

    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    [InlineData(20)]
    public void At_the_bounds_of_the_starting_policy_none_are_given_away(int steps)
    {
        var policy = Starter();
        Assert.Equal(0, policy.MaxWidth);
        var batch = policy.MinBatchSize!.Value;

        // 17 patients in batches of 16 leave one for the last step: the policy does not let an update of that step alone leave.
        Assert.All(
            Leaks("logistic", batch, steps),
            l => Assert.True(l.Rebuilt == 0 || BatchSchedule.GetMinRows(l.Patients, batch, steps) < policy.MinPatients,
                $"{l} after {steps} steps"));
    }

    /// <summary>
    /// Gradients are exact sums over a hospital's patients: as many as patients determine all rows, and a rare code's column is a sum of
    /// few.
    /// </summary>
    [Theory]
    [InlineData("rounds: 40", 1, 1)]
    [InlineData("rounds: 10", 0.02, 0.2)]
    public void A_fitted_regression_gives_away_small_hospitals_and_small_groups(string rounds, double least, double most)
    {
        // Two patients of each hospital have a rare code.
        foreach (var table in Directory.EnumerateFiles(hospitals.Data, "table.csv", SearchOption.AllDirectories))
            File.WriteAllLines(table, File.ReadAllLines(table).Select((line, i) => $"{line},{(i == 0 ? "d" : i is 5 or 9 ? "1" : "0")}"));
        File.WriteAllText(hospitals.StudyFile, File.ReadAllText(hospitals.StudyFile)
            .Replace("outcome, type: code, codes: [0, 1], knownAt: later}", "outcome, type: code, codes: [0, 1], knownAt: later}\n"
                + "  - {name: d, meaning: a rare code, type: code, codes: [0, 1], knownAt: diagnosis}")
            .Replace("standardise: federated", "standardise: site")
            .Replace("testShare: 0.3", "testShare: 0.05"));
        var leaks = Leaks("logistic", batch: 8, steps: 8, "{kind: lbfgs}", rounds: rounds).ToList();
        Assert.All(leaks, l => Assert.InRange((double)l.Rebuilt / l.Patients, least, most));
    }

    /// <summary>
    /// Each step takes back the ones before it, so that an update is its last step: there the public draws leave a single patient of 17.
    /// </summary>
    [Theory]
    [InlineData("{kind: fedavg}", "kind: sgd, weightDecay: 100")]
    [InlineData("{kind: fedprox, mu: 100}", "kind: sgd")]
    public void Training_that_forgets_gives_away_whoever_came_last(string strategy, string optimiser)
    {
        var found = Leaks("logistic", batch: 16, steps: 2, strategy, optimiser).ToList();
        Assert.Contains(found, l => l.Rebuilt > 0);

        // Under its secret a site has no such batch, and its policy counts the last step alone.
        Assert.All(Leaks("logistic", batch: 16, steps: 2, strategy, optimiser, new byte[DrawSource.SecretBytes]),
            l => Assert.Equal(0, l.Rebuilt));
        var protocol = ProtocolReader.ReadOrThrow(hospitals.Output("leak.yaml"), []);
        Assert.StartsWith("updates.minimumPatients:", PolicyObjections.CheckPatients(Starter(), protocol, 17));
    }

    [Theory]
    [InlineData("model={blocks: [layerNorm, {linear: 64}, {activation: relu}]}")]
    [InlineData("model={blocks: [{activation: tanh}, {linear: 64}, {activation: relu}]}")]
    [InlineData("model={blocks: [{dropout: 0.2}, {linear: 64}, {activation: relu}]}")]
    [InlineData("training.optimiser={kind: sgd, learningRate: 10, weightDecay: 100}", "training.roundSteps=50")]
    public void An_attack_that_cannot_read_a_hidden_layer_is_not_tried_and_the_policy_refuses(params string[] settings)
    {
        var protocol = ProtocolReader.ReadOrThrow(hospitals.StudyFile, settings);
        var site = protocol.Sites[0];

        var leak = UpdateAttack.TryMeasure(protocol, site, Study.Load(hospitals.StudyFile, hospitals.Data).Sites[site.Id]);

        Assert.Null(leak);
        Assert.Contains("not tried", AuditTexts.DescribeRebuilt(protocol, leak));
        var objections = PolicyLimits.OfHospital(Starter() with { MaxWidth = null }, protocol, site.Id, patients: 100, rebuilt: null);
        Assert.Contains(objections, objection => objection.Reason.Contains("not tried"));
    }

    [Fact]
    public void A_limit_on_outcomes_refuses_a_network_whose_audit_diverges()
    {
        string[] settings = ["training.optimiser={kind: sgd, learningRate: 10, weightDecay: 100}", "training.roundSteps=50"];
        var study = Study.Load(hospitals.StudyFile, hospitals.Data, settings);
        var site = study.Protocol.Sites[0];

        var risk = PrivacyAudit.MeasureMembership(study.Protocol, [(site, study.Sites[site.Id])]);

        Assert.Null(risk!.FromModel);
        Assert.Contains("not tried", AuditTexts.DescribeMembership(study.Protocol, risk, isOneHospital: true).First());
        Assert.Contains("not tried", Assert.Single(PolicyLimits.OfAudit(Starter() with { MaxOutcomesRevealed = 100 }, risk)).Reason);
        Assert.Empty(PolicyLimits.OfAudit(Starter(), risk));
    }

    private SitePolicy Starter()
    {
        var file = hospitals.Output("policy.yaml");
        DefaultPolicy.WriteIfMissing(file, "hub.example:7443");
        return PolicyReader.ReadOrThrow(file);
    }

    private IEnumerable<UpdateLeak> Leaks(string head, int batch, int steps, string strategy = "{kind: fedavg}",
        string optimiser = "kind: sgd", byte[]? secret = null, string rounds = "rounds: 20")
    {
        // Perturbation would hide what the exact updates give away.
        const string Exact = "secureAggregation: {perturbation: off}\n";
        File.WriteAllText(hospitals.Output("leak.yaml"), Exact + File.ReadAllText(hospitals.StudyFile)
            .Replace("mlp, hidden: [16], dropout: 0.3", head)
            .Replace("roundSteps: 5", $"roundSteps: {steps}")
            .Replace("rounds: 3", rounds)
            .Replace("batch: 8", $"batch: {batch}")
            .Replace("kind: adam", optimiser)
            .Replace("{kind: fedavg}", strategy)
            .Replace("  - {kind: fedyogi, serverLearningRate: 0.05}\n", "")
            .Replace("standardise: federated", "standardise: site"));
        var study = Study.Load(hospitals.Output("leak.yaml"), hospitals.Data);
        return study.Protocol.Sites.Select(
            s => UpdateAttack.TryMeasure(study.Protocol, s, study.Sites[s.Id] with { Secret = secret })!.Value);
    }
}
