using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

/// <summary>Drafts on real tissue, with the built-in encoder and one seed.</summary>
[Trait("Tier", "long")]
public sealed class RealTissueDraftTests : DraftTests
{
    [Fact(Explicit = true)]
    public async Task Bags_of_breast_cancer_run_as_drafted()
    {
        var tiles = SharedData.RequireFolder("idc", "index.csv");
        var bags = PathOf("bags");
        var study = Create(bags);
        await DoAsync("bags", "make", "--tiles", tiles, "--index", Path.Combine(tiles, "index.csv"), "--mpp", "4", "--label-column",
            "label",
            "--positive-share", "0.25", "--carry", "id_block", "--out", bags);
        study.Draft("--table", Path.Combine(bags, "patients.csv"), "--bags", bags, "--site", "id_block");

        AssertPasses(study.Check());
        var outcome = await SimulateAsync(study, [.. ShortNetwork, "seeds=[42]"]);

        Assert.InRange(Federated(outcome, MetricNames.Auc)!.Value, 0.6, 1);
        Assert.Equal(["regression", "network"],
            outcome.Findings.AllFigures.Models.Where(m => m.OverOwn is not null).Select(m => m.Name));
    }

    [Fact]
    public async Task Mosaics_go_from_slides_to_the_maps_of_the_network()
    {
        var (table, store, study) = (PathOf("h", "slides.csv"), PathOf("h", "store"), Create(PathOf("h")));
        var tiles = SharedData.RequireFolder("pcam", "labels.csv");
        await DoAsync("slides", "build", "--from", tiles, "--source-mpp", ".97", "--slides", "34", "--size", "10",
            "--out", study.Data);
        await DoAsync("slides", "extract", PathOf("h", "slides"), "--table", table, "--out", store);
        study.Draft("--table", table, "--bags", store);

        AssertPasses(study.Check());
        var outcome = await SimulateAsync(study, [.. ShortNetwork, "seeds=[42]"]);
        await DoAsync("explain", Path.Combine(outcome.Folder, StudyFiles.ByModelName, "network"), "--data", study.Data, "--site", "site-1",
            "--cases", "2", LamellaCommand.Unconfined, "--out", PathOf("cases"));

        Assert.InRange(Model(outcome, "network").Federated!.Value!.Value, 0.6, 1);
        Assert.True(File.Exists(PathOf("cases", CasesJob.Page)));
        await AssertPassportPreparesSlideAsync(outcome.Folder);
    }

    private async Task AssertPassportPreparesSlideAsync(string results)
    {
        const string Extraction = @"Encoder: built-in \(licence: Apache-2.0\) in float32; up to 1,000 tiles.*224\spx at 0.5";
        var passport = Path.Combine(results, "passport");
        Assert.Matches(Extraction, await File.ReadAllTextAsync(Path.Combine(results, "report.html")));
        Assert.Matches(Extraction, await File.ReadAllTextAsync(Path.Combine(passport, "card.html")));
        Directory.CreateDirectory(PathOf("new"));
        File.Copy(Directory.GetFiles(PathOf("h", "slides")).Min()!, PathOf("new", "patient.tif"));

        await DoAsync("slides", "extract", PathOf("new"), "--contract", Path.Combine(passport, "extraction.json"), "--out", PathOf("own"));
        await DoAsync("predict", passport, "--bags", PathOf("own"), LamellaCommand.Unconfined, "--out", PathOf("predicted"));

        Assert.Equal(2, File.ReadLines(PathOf("predicted", "predictions.csv")).Count());
    }
}
