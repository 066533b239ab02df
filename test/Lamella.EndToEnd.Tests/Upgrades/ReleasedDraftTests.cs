namespace Lamella.EndToEnd.Tests;

/// <summary>The drafted studies of a release keep their models and totals under this program.</summary>
public sealed class ReleasedDraftTests
{
    [Theory]
    [MemberData(nameof(ReleaseFolders.WithTallies), MemberType = typeof(ReleaseFolders))]
    public async Task A_finished_study_keeps_its_totals_and_one_stopped_midway_ends_in_the_same_model(string release)
    {
        using var folders = new ReleaseFolders(release);
        await using var federation = folders.InstallDrafted();

        await federation.StartAsync();
        await FetchAsync(federation, "finished");
        await FetchAsync(federation, "midway");

        string[] ReadTotals(string results) => File.ReadAllLines(federation.PathOf(results, "totals.csv"));
        Assert.Equal(ReadTotals("reported"), ReadTotals("now-finished"));
        Assert.Equal(ReadTotals("fetched").Length, ReadTotals("now-midway").Length);
        federation.AssertModelOfRelease("now-midway");
    }

    [Theory]
    [MemberData(nameof(ReleaseFolders.WithTallies), MemberType = typeof(ReleaseFolders))]
    public async Task A_simulation_opens_and_keeps_its_models(string release)
    {
        using var folders = new ReleaseFolders(release);
        var before = folders.HashFiles("drafted", "simulated", "models");
        var results = folders.PathOf("drafted", "simulated");

        await DeployedConsortium.DoAsync("compare", results, folders.PathOf("drafted", "reported"));
        await DeployedConsortium.DoAsync("simulate", folders.PathOf("drafted", "finished.yaml"), "--data", folders.PathOf("drafted"),
            "--out", results);

        Assert.Equal(before, folders.HashFiles("drafted", "simulated", "models"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_dossier_keeps_the_keys_of_the_last_release()
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Latest);
        await using var federation = folders.InstallDrafted();
        var north = federation.PathOf("north");
        await federation.StartAsync();
        await DeployedConsortium.DoAsync("study", "propose", federation.PathOf("midway.yaml"), "--at", federation.Coordinator,
            "--purpose", "a test", "--by", "test", "--set", "study=tallied");

        await ReviewAndApproveAsync(north);

        Assert.Empty(ReadKeys(federation.PathOf("dossier-north-midway")).Except(ReadKeys(north + "-dossier")));

        static IEnumerable<string> ReadKeys(string folder) =>
            ListKeys(JsonElement.Parse(File.ReadAllText(Path.Combine(folder, DossierWriter.DocumentName))));
    }

    [Fact]
    public async Task A_private_simulation_keeps_its_models_and_loses_its_promise_of_a_guarantee()
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Fourth);
        var before = folders.HashFiles("drafted", "private", "models");
        var passport = folders.PathOf("drafted", "private", ResultsPassport.FolderName);
        Assert.True(PassportFolder.Open(passport).HasFalseGuarantee);

        await DeployedConsortium.DoAsync("simulate", folders.PathOf("drafted", "finished.yaml"), "--data", folders.PathOf("drafted"),
            "--out", folders.PathOf("drafted", "private"), "--set", "privacy.epsilon=5");

        Assert.False(PassportFolder.Open(passport).HasFalseGuarantee);
        Assert.NotEmpty(before);
        Assert.Empty(before.Except(folders.HashFiles("drafted", "private", "models")));
    }

    [Fact]
    public async Task A_policy_without_analyses_is_named_before_training_and_its_remedy_restores_the_totals()
    {
        const string Loss = "no totals of any hospital";
        using var folders = new ReleaseFolders(ReleaseFolders.Second);
        await using var federation = folders.InstallMasked();
        var north = federation.PathOf("north");
        await federation.StartAsync();

        // The coordinator holds the proposal back until every site has connected with its new version.
        await Eventually.HoldsAsync(async () =>
        {
            var status = await DeployedConsortium.DoAsync("coordinator", "status", federation.Coordinator);
            return status.AsSpan().Count($"connected; Lamella {ProtocolVersion.Current.Program}") == federation.Sites.Length;
        });
        await DeployedConsortium.DoAsync("study", "propose", federation.PathOf("masked.yaml"), "--at", federation.Coordinator,
            "--purpose", "a test", "--by", "test", "--set", "study=tallied", "analyses={}");
        Task<string> GetStatusAsync() => DeployedConsortium.DoAsync("study", "status", "tallied", "--at", federation.Coordinator);

        Assert.Contains(Loss, await ReviewAndApproveAsync(north, "--without", "analyses"));
        await Eventually.HoldsAsync(async () => (await GetStatusAsync()).Contains(Loss));
        var doctor = await new PolicyCheck(Path.Combine(north, SiteFolder.PolicyName), "hub:1").RunAsync(default);
        var line = doctor.Remedy.Split('\n')[1];
        Assert.Contains(line, await DeployedConsortium.DoAsync("site", "check", north, "tallied", "--cohort", "all"));

        foreach (var site in federation.Sites)
        {
            var policy = federation.PathOf(site, SiteFolder.PolicyName);
            var others = File.ReadAllLines(policy).Where(old => !old.StartsWith("metrics:", StringComparison.Ordinal));
            DurableFile.ReplaceText(policy, string.Join('\n', others.Append(line)));
            Assert.DoesNotContain(Loss, await ReviewAndApproveAsync(federation.PathOf(site)));
        }

        await FetchAsync(federation, "tallied");
        Assert.DoesNotContain(Loss, await GetStatusAsync());
        Assert.True(File.Exists(federation.PathOf("now-tallied", "totals.csv")));
    }

    private static IEnumerable<string> ListKeys(JsonElement node) => node.ValueKind switch
    {
        JsonValueKind.Object => node.EnumerateObject().SelectMany(key => ListKeys(key.Value), (key, below) => $".{key.Name}{below}"),
        JsonValueKind.Array => node.EnumerateArray().SelectMany(ListKeys),
        _ => [""],
    };

    private static async Task<string> ReviewAndApproveAsync(string site, params string[] options)
    {
        await Eventually.HoldsAsync(async () => (await DeployedConsortium.DoAsync("site", "status", site)).Contains("tallied"));
        var review = await DeployedConsortium.DoAsync("site", "review", site, "tallied", "--cohort", "all", "--out", site + "-dossier");
        await DeployedConsortium.DoAsync(["site", "approve", site, "tallied", "--cohort", "all", "--by", "test", "--role", "steward",
            "--yes", "--dossier", review.Split('\n')[0], .. options]);
        return review;
    }

    private static async Task FetchAsync(ReleasedFederation federation, string study)
    {
        await DeployedConsortium.DoAsync("study", "watch", study, "--at", federation.Coordinator);
        await DeployedConsortium.DoAsync("study", "fetch", study, "--at", federation.Coordinator, "--out",
            federation.PathOf($"now-{study}"));
    }
}
