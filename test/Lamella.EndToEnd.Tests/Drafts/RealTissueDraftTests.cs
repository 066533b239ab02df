using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

/// <summary>Drafts on real tissue, with the built-in encoder and one seed.</summary>
[Trait("Tier", "long")]
public sealed class RealTissueDraftTests : DraftTests
{
    [Fact]
    public async Task Bags_of_breast_cancer_run_as_drafted()
    {
        var (tiles, bags, study) = (SharedData.Require("idc"), PathOf("bags"), Create(PathOf("bags")));
        await DoAsync("bags", "make", "--tiles", tiles, "--index", Path.Combine(tiles, "index.csv"), "--mpp", "4", "--label-column",
            "label",
            "--positive-share", "0.25", "--carry", "id_block", "--out", bags);
        study.Draft("--table", Path.Combine(bags, "patients.csv"), "--bags", bags, "--site", "id_block");

        AssertPasses(study.Check());
        var outcome = await SimulateAsync(study, [.. ShortNetwork, "seeds=[42]"]);

        Assert.InRange(Federated(outcome, MetricNames.Auc)!.Value, 0.6, 1);
        Assert.Equal(["regression", "network"], outcome.Comparisons.Models!.Value.Where(m => m.OverOwn is not null).Select(m => m.Name));
    }

    [Fact]
    public async Task Mosaics_go_from_slides_to_the_maps_of_the_network()
    {
        var (table, store, study) = (PathOf("h", "slides.csv"), PathOf("h", "store"), Create(PathOf("h")));
        await DoAsync("slides", "build", "--from", SharedData.Require("pcam"), "--source-mpp", ".97", "--slides", "34", "--size", "10",
            "--out", study.Data);
        await DoAsync("slides", "extract", PathOf("h", "slides"), "--table", table, "--out", store);
        study.Draft("--table", table, "--bags", store);

        AssertPasses(study.Check());
        var outcome = await SimulateAsync(study, [.. ShortNetwork, "seeds=[42]"]);
        await DoAsync("explain", Path.Combine(outcome.Folder, StudyFiles.ByModelName, "network"), "--data", study.Data, "--site", "site-1",
            "--cases", "2", LamellaCommand.Unconfined, "--out", PathOf("cases"));

        Assert.InRange(Model(outcome, "network").Federated!.Mean!.Value, 0.6, 1);
        Assert.True(File.Exists(PathOf("cases", CasesJob.Page)));
    }
}
