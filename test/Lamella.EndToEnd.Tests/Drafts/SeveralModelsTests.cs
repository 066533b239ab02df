namespace Lamella.EndToEnd.Tests;

public sealed class SeveralModelsTests : DraftTests
{
    [Fact]
    [Trait("Tier", "long")]
    public async Task The_network_finds_a_small_lesion_and_the_report_says_that_slides_add()
    {
        var study = Draft(WithSlides(4, 130, 110)).WithSingleSplit(validates: true);

        var outcome = await SimulateAsync(study, ShortNetwork);

        var network = Model(outcome, "network");
        Assert.True(network.IsPrimary);
        Assert.InRange(network.Federated!.Value!.Value, 0.87, 1);
        Assert.InRange(Federated(outcome, MetricNames.LogLoss)!.Value, 0, 0.5);
        Assert.Equal(network.Within!.Value!.Value - Model(outcome, "clinical").Within!.Value!.Value, network.OverClinical!.Value!.Value, 1e-9);
        Assert.Equal(VerdictKind.Better, outcome.Findings.Slides!.Verdict);
        Assert.Contains(outcome.Findings.Slides.Headline, File.ReadAllText(outcome.ReportFile));

        // Every folder names the one study, and has its own model.
        foreach (var (folder, name) in new[] { ("", "network"), ("by-model/clinical", "clinical") })
        {
            var place = Path.Combine(outcome.Folder, folder);
            Assert.Equal(outcome.Results.ProtocolSha256, Study.LoadResults(place, Folder).ProtocolSha256);
            Assert.Equal(name, TrainedModel.Open(PassportFolder.Open(Path.Combine(place, "passport"))).Protocol.Strategies.Single().Name);
        }

        var written = File.GetLastWriteTimeUtc(outcome.ResultsFile);
        Assert.Equal(written, File.GetLastWriteTimeUtc((await SimulateAsync(study, ShortNetwork)).ResultsFile));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task With_permuted_outcomes_nothing_is_claimed()
    {
        var study = Draft(WithSlides(4, 130, 110)).WithSingleSplit(validates: true);

        var outcome = await SimulateAsync(study, [.. ShortNetwork, "reporting.permuteOutcome=true"]);

        Assert.All(outcome.Findings.AllFigures.Models.SelectMany(m => new[] { m.OverOwn, m.OverClinical }).OfType<ArmDifference>(),
            comparison => Assert.Equal(VerdictKind.NotShown, comparison.Verdict));
    }

    [Theory]
    [InlineData(5, Explicit = true)]
    [InlineData(6, Explicit = true)]
    [InlineData(7)]
    [Trait("Tier", "long")]
    public async Task The_network_learns_classes_times_and_numbers_in_any_unit(ulong task)
    {
        var study = Draft(WithSlides(task, 150, 150)).WithSingleSplit(validates: true);

        var outcome = await SimulateAsync(study, [.. ShortNetwork, "seeds=[1]"]);

        Assert.InRange(Model(outcome, "network").Federated!.Value!.Value - Model(outcome, "clinical").Federated!.Value!.Value, 0.1, 1);
    }

    [Fact]
    public void Validation_patients_are_the_same_for_all_models_and_seeds_and_are_never_tested()
    {
        var study = Study.Load(Draft(WithSlides(4, 120, 100)).WithSingleSplit(validates: true).File, Folder);
        var site = study.Protocol.Sites[0];

        var sets = study.Protocol.EachModel().Select(m => new SiteDataLoader(m, site, study.Sites[site.Id]))
            .SelectMany(loader => study.Protocol.Seeds.Select(loader.Load)).Select(data => data.WithTotals(data.Sums)).ToList();

        var validation = sets[0].Validation.Select(p => p.PatientId).ToList();
        Assert.All(sets, set => Assert.Equal((66, 18, 36), (set.Train.Count, set.Validation.Count, set.Test.Count)));
        Assert.All(sets, set => Assert.Equal(validation, set.Validation.Select(p => p.PatientId)));
        Assert.Empty(sets.SelectMany(set => set.Train.Concat(set.Test)).Select(p => p.PatientId).Intersect(validation));
    }

    [Theory]
    [InlineData("deepmil")]
    [InlineData("chowder")]
    [InlineData("weldon")]
    [InlineData("meanpool")]
    [InlineData("transformer")]
    [InlineData("transmil")]
    [Trait("Tier", "long")]
    public void Another_head_is_drafted_within_the_starting_policy(string head)
    {
        var study = Draft(WithSlides(4, 60), "--head", head);

        AssertPasses(study.Check());
        var protocol = ProtocolReader.ReadOrThrow(study.File);
        Assert.Equal(head, protocol.ForModel("network").Model.Head);
        Assert.Equal(ProtocolEncoding.Hash(protocol),
            ProtocolEncoding.Hash(ProtocolReader.Read(ProtocolYaml.Write(protocol, protocol.Seeds)).Protocol!));
    }

    [Theory]
    [InlineData("primary=best", "primary")]
    [InlineData("primary=validation", "primary")]
    [InlineData("primary=result", "primary")]
    [InlineData("model={head: deepmil}", "model")]
    [InlineData("models.network.name=clinical", "models[2]")]
    [InlineData("models.network.fusion=~", "models[2].fusion")]
    [InlineData("models.network.strategy={kind: lbfgs}", "models[2].strategy")]
    [InlineData("models.regression.pool=[max]", "models[1].pool")]
    [InlineData("training.rounds=41", "models[0].strategy.rounds")]
    public void An_error_names_its_model(string setting, string path) =>
        Assert.Equal(path, ProtocolReader.ReadFile(Draft(WithSlides(4, 60)).File, [setting]).Faults[0].Path);
}
