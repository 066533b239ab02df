namespace Lamella.Protocols.Tests;

/// <summary>Studies that start from a finished model, and those that only test it.</summary>
public sealed class StartTests
{
    private const string Hash = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    /// <summary>The valid study as a test of a finished model.</summary>
    private static readonly string Evaluation = StudyTexts.Valid
        .Replace("seeds: [42, 43]", $"start: {{model: {Hash}, scaling: {Hash}}}\nseeds: [42]")
        .Replace("role: train", "role: external").Replace("{id: south}", "{id: south, role: external}")
        .Replace("rounds: 5", "rounds: 0")
        .Replace("  - {kind: fedprox, mu: .1, optimiser: {learningRate: .01}}\n", "")
        .Replace("  - {kind: fedadam, serverLearningRate: .1, beta2: .999, tau: 1e-8, optimiser: {kind: adam}}\n", "")
        .Replace("quorum: {sites: 2}", "baselines: {local: false, ensemble: false, pooled: false}");

    [Fact]
    public void A_study_without_rounds_asks_hospitals_for_test_results_and_totals_alone()
    {
        var protocol = ProtocolReader.Read(Evaluation).Protocol!;
        Assert.True(protocol.IsEvaluation);
        Assert.Equal([SiteMetrics.Analyses, SiteMetrics.ExactTotals, SiteMetrics.TestMetrics], SiteMetrics.AskedBy(protocol));
        Assert.Equal(0, RunLength.Rounds(protocol, protocol.Strategies[0]));
        Assert.DoesNotContain(protocol.Plan.Methods[0].Releases, release => release.Kind != RoundKind.Tally && release.Count > 0);
        Assert.Equal(["away", "north", "south"], protocol.MainSites.Select(s => s.Value));
    }

    [Theory]
    [InlineData($", scaling: {Hash}", "", "start.scaling")]
    [InlineData("seeds: [42]", "seeds: [42, 43]", "seeds")]
    [InlineData("{id: south, role: external}", "{id: south}", "sites")]
    [InlineData("- {kind: fedavg}", "- {kind: fedavg, rounds: 3}", "strategies")]
    [InlineData("pooled: false", "pooled: true", "baselines.pooled")]
    [InlineData("batch: 8", "batch: 8\n  earlyStopping: {share: .2, patience: 2}", "training.earlyStopping")]
    [InlineData("baselines:", "reporting: {verdict: {}}\nbaselines:", "reporting.verdict")]
    [InlineData("model: 0123", "model: 012", "start.model")]
    public void What_a_test_of_a_finished_model_cannot_have_is_one_fault(string part, string replacement, string path)
    {
        Assert.Contains(part, Evaluation);
        Assert.Equal(path, Assert.Single(ProtocolReader.Read(Evaluation.Replace(part, replacement)).Faults).Path);
    }

    [Fact]
    public void No_rounds_without_a_model_and_a_regression_that_forgets_its_start_are_refused()
    {
        Assert.Equal("training.rounds", Assert.Single(ProtocolReader.Read(StudyTexts.With("rounds: 5", "rounds: 0")).Faults).Path);
        var regression = Evaluation.Replace("rounds: 0", "rounds: 5").Replace("{id: south, role: external}", "{id: south}")
            .Replace("{kind: fedavg}", "{kind: lbfgs}");
        Assert.Equal("strategies", Assert.Single(ProtocolReader.Read(regression).Faults).Path);
    }

    [Fact]
    public void Another_file_a_damaged_one_and_none_are_found_before_anything_starts()
    {
        using var folder = new TemporaryFolder();
        var text = Evaluation.Replace("standardise: federated", "standardise: none").Replace($", scaling: {Hash}", "");
        var (file, model) = (folder.File("study.yaml"), folder.File("small", StartSpec.ModelName));
        var shape = UpdateLayout.ShapeOf(ProtocolReader.Read(text).Protocol!).Manifest;
        Assert.Equal(ErrorCodes.FileMissing, Fault(Hash));

        Directory.CreateDirectory(Path.GetDirectoryName(model)!);
        var weights = shape.InitialWeights(1);
        Assert.Null(Fault(Save(weights)));
        Assert.Equal(ErrorCodes.ManifestMismatch, Fault(Hash));
        weights[1] = float.NaN;
        Assert.Equal(ErrorCodes.ManifestMismatch, Fault(Save(weights)));
        Assert.Equal(ErrorCodes.ManifestMismatch,
            Fault(Save([1, 2], new ParameterManifest([new ParameterSpec("head.weight", [1, 2], InitLaw.Zeros, 0)]))));

        string Save(float[] values, ParameterManifest? manifest = null)
        {
            using (var stream = File.Create(model))
                Safetensors.Write(stream, manifest ?? shape, values);
            return Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(model)));
        }

        string? Fault(string sha256)
        {
            var protocol = ProtocolReader.Read(text.Replace(Hash, sha256)).Protocol!;
            return (Record.Exception(() => StartFiles.Find(file, protocol)) as LamellaException)?.Code;
        }
    }
}
