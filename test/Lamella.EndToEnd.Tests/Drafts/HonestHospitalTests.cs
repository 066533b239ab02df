namespace Lamella.EndToEnd.Tests;

public sealed class HonestHospitalTests : DraftTests
{
    /// <summary>These seeds' outcomes are numbers far from 0, in units of tens or hundreds.</summary>
    [Theory]
    [InlineData(7)]
    [InlineData(31)]
    [Trait("Tier", "long")]
    public async Task A_masked_regression_of_a_number_converges_in_any_unit(ulong seed)
    {
        var study = Draft(new RandomConsortium(seed) { Sizes = [150, 90, 60], HasOddHospitals = false });
        var outcome = await SimulateAsync(study, "seeds=[42]");
        var pooled = outcome.Results.Runs.Single(r => r.Arm == ArmNames.Pooled).Metrics
            .Single(m => m.Scope == ScopeNames.Pooled && m.Name == MetricNames.R2).Value;

        Assert.DoesNotContain(outcome.Findings.AllFigures.Differences, c => c.IsUnfinished);
        Assert.Equal(pooled!.Value, Federated(outcome, MetricNames.R2)!.Value, tolerance: 0.05);
    }

    [Theory(Explicit = true)]
    [InlineData("heart", "heart.csv", "hospital", MetricNames.Accuracy, 0.785)]
    [InlineData("mama-mia", "clinical_and_imaging_info.csv", "dataset", MetricNames.Auc, 0.68)]
    [InlineData("mama-mia", "clinical_and_imaging_info.csv", "site", MetricNames.Auc, 0.68)]
    [InlineData("flamby/fed_tcga_brca", "brca.csv", "", MetricNames.CIndex, 0.68)]
    public async Task A_real_table_runs_as_drafted(string folder, string table, string site, string metric, double least)
    {
        var study = Create(SharedData.RequireFolder($"tabular/{folder}", table));
        study.Draft("--table", Path.Combine(study.Data, table), "--site", site);

        AssertPasses(study.Check());
        var outcome = await SimulateAsync(study, "seeds=[42]");

        Assert.InRange(Federated(outcome, metric)!.Value, least, 0.9);
        Assert.DoesNotContain(outcome.Findings.AllFigures.Differences, c => c.IsUnfinished);
    }

    [Fact]
    [Trait("Tier", "long")]
    public void Bags_that_do_not_name_their_encoder_pass_the_check_as_drafted()
    {
        var options = WithSlides(4, 60, 60).Write(Folder);
        foreach (var (index, bag) in Directory.GetFiles(PathOf("bags")).Order().Index())
        {
            var features = new float[3, 4];
            features[index % 3, index % 4] = index;
            new PureHDF.H5File { ["features"] = features, ["coords"] = new long[,] { { 0, 0 }, { 224, 0 }, { 448, 0 } } }.Write(bag);
        }

        var study = Create();
        Assert.Contains("add --encoder NAME --force", study.Draft(options));
        AssertPasses(study.Check());
        Assert.DoesNotContain("--encoder", study.Draft([.. options, "--encoder", "uni 1", "--force"]));
        Assert.Equal("uni 1", MapReader.ReadOrThrow(PathOf("small", "h1.map.yaml")).DeclaredContract!.EncoderSha256);
    }

    [Fact]
    public void One_of_two_hospitals_that_is_too_small_is_named_and_only_tests()
    {
        var study = Create();

        var said = study.Draft(new RandomConsortium(4) { Sizes = [120, 9] }.Write(Folder));

        Assert.Matches(@"Test-only .*: h1\.", said);
        Assert.Equal("h1", Assert.Single(ProtocolReader.ReadOrThrow(study.File).Sites, s => s.Role == SiteRole.External).Id.Value);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_regression_that_has_not_converged_gets_no_verdict_and_advice_that_can_be_followed()
    {
        var outcome =
            await SimulateAsync(Draft(new RandomConsortium(4) { Sizes = [150, 150], HasOddHospitals = false }), "training.rounds=4");

        Assert.Equal((true, VerdictKind.NotShown),
            (outcome.Findings.AllFigures.Differences[0].IsUnfinished, outcome.Findings.AllFigures.Differences[0].Verdict));
        Assert.Contains("had not converged after 4 rounds. Raise training.rounds", File.ReadAllText(outcome.ReportFile));
    }

    [Fact]
    public async Task A_model_of_a_permuted_number_is_at_chance()
    {
        var study = Draft(new RandomConsortium(7) { Sizes = [60, 60], HasOddHospitals = false });

        var outcome = await SimulateAsync(study, "seeds=[1]", "reporting.permuteOutcome=true");

        Assert.True(outcome.Findings.AllFigures.Differences[0].IsAtChance);
        Assert.Contains("may be 0 or lower", File.ReadAllText(outcome.ReportFile));
    }

    [Fact]
    public async Task A_network_that_overfits_is_not_told_to_train_longer()
    {
        var study = Draft(WithSlides(4, 60, 60), "--head", "linear").WithSingleSplit();

        var outcome =
            await SimulateAsync(study, "seeds=[1]", "reporting.permuteOutcome=true", "model={head: mlp}", "strategies=[{kind: fedavg}]",
            "training={rounds: 6, roundSteps: 20, batch: 16, optimiser: {learningRate: 0.01}}", "analyses.adjustFor=~");

        var report = File.ReadAllText(outcome.ReportFile);
        Assert.True(outcome.Findings.Course.IsOverfitted);
        Assert.Contains("The model overfits", report);
        Assert.DoesNotContain("Raise training.rounds", report);
    }
}
