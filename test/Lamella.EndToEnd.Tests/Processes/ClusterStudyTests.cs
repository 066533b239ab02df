namespace Lamella.EndToEnd.Tests;

/// <summary>Hospitals with a cluster and hospitals without one train together.</summary>
[Collection(nameof(OnCluster))]
public sealed class ClusterStudyTests(SlurmCluster cluster) : FolderTests
{
    [Fact(Explicit = true)]
    public async Task Two_of_four_sites_train_on_a_cluster_and_the_models_are_the_same_although_site_controller_and_node_fail()
    {
        var settings = new[] { "north", "south" }.ToDictionary(site => site, HoldFirstJob);
        using var hospitals = new TableConsortium(four: true);
        DeployedConsortium? consortium = null;
        await using var own = consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data)
        {
            Hospitals = ["north", "south", "west", "east"],
            Processes = [.. settings.Keys],

            // With a second run, a site may start again with the other order, or stop scoring to train; both end its job.
            Set = ["strategies=[{kind: fedyogi, serverLearningRate: 0.05}]"],
            Joined = site =>
            {
                if (settings.TryGetValue(site, out var held))
                    new SiteSettings { Cluster = held }.Write(new SiteFolder(consortium!.PlaceOf(site)).Settings);
            },
        };
        await consortium.BeginAsync();
        await Eventually.HoldsAsync(() => settings.Keys.All(site => JobsOf(site) is [var job] && cluster.GetState(job) == "PENDING"));
        var (north, south) = (JobsOf("north")[0], JobsOf("south")[0]);

        // No round closes while south's job is held, so every failure falls into the study.
        await consortium.KillSiteAsync("south");
        cluster.KillController();
        await FailNodeAsync(north, consortium.PlaceOf("north"));
        Assert.Equal("PENDING", cluster.GetState(south));
        await consortium.StartSiteAsync("south");
        cluster.Release(south);

        var models = await consortium.FetchAsync();
        Assert.Single(models);
        Assert.Equal(await consortium.SimulateAsync(), models);
        var log = new SiteFolder(consortium.PlaceOf("south")).WorkerLog;
        Assert.True(JobsOf("south") is [_],
            $"Its first job is {cluster.GetState(south)}. {(File.Exists(log) ? File.ReadAllText(log) : "")}");
        Assert.Equal(2, JobsOf("north").Length);
    }

    [Fact]
    public async Task A_draft_completes_with_one_slot_in_one_job_after_the_review_and_then_frees_the_slot()
    {
        // Each job takes all cores of the only node.
        var oneSlot = cluster.Settings with { Slurm = cluster.Settings.Slurm! with { Cores = SlurmCluster.Cores } };
        foreach (var site in DeployedConsortium.Sites)
            TrainingWays.WriteHospital(PathOf("data"), site, 40);
        await File.WriteAllTextAsync(PathOf("study.yaml"), DeclaredReleaseTests.Shorten(TrainingWays.TextOf("drafted")));
        DeployedConsortium? consortium = null;
        await using var own = consortium = new DeployedConsortium(PathOf("study.yaml"), PathOf("data"))
        {
            Processes = ["north"],
            Set = [.. TrainingWays.Settings["drafted"], "reporting.bootstrap=20"],
            Joined = _ => new SiteSettings { Cluster = oneSlot }.Write(new SiteFolder(consortium!.PlaceOf("north")).Settings),
        };
        var earlier = cluster.JobNames();

        await consortium.BeginAsync();
        Assert.NotEmpty(await consortium.FetchAsync());

        // One job adds the cohort, one reviews it, and one serves the study.
        var jobs = cluster.JobNames().Except(earlier).ToList();
        Assert.Equal(3, jobs.Count);
        await Eventually.HoldsAsync(() => jobs.TrueForAll(job => cluster.GetState(job) != "RUNNING"));
    }

    /// <summary>Gets settings that record a site's jobs for the study and hold the first. Questions about its data just run.</summary>
    private ClusterSettings HoldFirstJob(string site) => cluster.HoldJobsIf(
        $"echo {{script}} | grep -qv /{WorkerQuestions.Prefix} && echo {{name}} >> '{PathOf(site)}' && mkdir '{PathOf(site)}.held'");

    private string[] JobsOf(string site) => File.Exists(PathOf(site)) ? File.ReadAllLines(PathOf(site)) : [];

    /// <summary>Lets a job start, and takes its node away while it runs.</summary>
    private async Task FailNodeAsync(string job, string site)
    {
        var folder = Directory.GetDirectories(site, job, SearchOption.AllDirectories).Single();
        cluster.Release(job);
        await Eventually.HoldsAsync(() => File.Exists(Path.Combine(folder, "lines")));
        try
        {
            cluster.SetNode(isUp: false);
            await Eventually.HoldsAsync(() => cluster.GetState(job) == "NODE_FAIL");
        }
        finally
        {
            cluster.SetNode(isUp: true);
        }
    }
}
