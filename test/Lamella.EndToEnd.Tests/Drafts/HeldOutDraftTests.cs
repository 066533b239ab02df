namespace Lamella.EndToEnd.Tests;

/// <summary>What researchers and hospitals read before a study with a test set or external hospitals.</summary>
public sealed class HeldOutDraftTests : TableDraftTests
{
    [Theory]
    [InlineData(19, "no curves or joint figure for the test set, because its totals would cover 19 patients")]
    [InlineData(60, "180 training patients are cross-validated. The 60 others")]
    public void The_check_counts_the_test_set_and_warns_if_it_is_small(int tested, string words)
    {
        DraftFrom(WriteWithTestSet(tested));
        var check = Drafted.Check();

        AssertPasses(check);
        Assert.Contains(words, check.Output);
        Assert.Equal(tested < 20, check.Output.Contains("Warning: The"));
    }

    [Fact]
    public void Under_an_older_policy_one_remedy_leaves_two_hospitals_to_train()
    {
        DraftFrom(Write(("hospital", i => i < 8 ? $"small{i % 2}" : $"h{i % 2}"), ("outcome", Outcome)));
        File.WriteAllText(PathOf("policy.yaml"), OpenPolicy.Agreed.Replace("minimumOwnPatients:", "#"));
        string[] policy = ["--policy", PathOf("policy.yaml")];

        var remedy = Drafted.Check(policy).Output.Split("only test, add: ")[1].Trim();
        AssertPasses(Drafted.Check([.. policy, .. remedy.Split(' ')]));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Each_hospital_reads_its_own_part_and_the_study_runs_as_simulated()
    {
        DraftFrom(WriteWithTestSet(90), "--external h2");
        await using var consortium = new DeployedConsortium(Drafted.File, Folder)
        {
            Hospitals = ["h0", "h1", "h2"],
            Processes = [],
            Set = ["reporting.bootstrap=20"],
        };
        await consortium.ProposeAsync();
        var read = new Dictionary<string, string>();
        foreach (var site in consortium.Hospitals)
        {
            await consortium.HearOfStudyAsync(site);
            await DeployedConsortium.DoAsync("site", "cohort", "add", consortium.PlaceOf(site), "all", "--map", MapOf(site),
                "--data", Folder);
            read[site] = await consortium.ReadAndApproveAsync(site, "small", "Dr " + site);
        }

        Assert.Contains("80 patients: 50 for training and cross-validation, and 30 in the test set", read["h0"]);
        Assert.Contains("the other training hospital can read them too", read["h0"]);
        Assert.Contains("come from one hospital, so all members can read them", read["h2"]);
        Assert.Contains("can then infer their outcomes from these totals", read["h2"]);
        Assert.All(["update", "masked"], word => Assert.DoesNotContain(word, read["h2"]));
        Assert.Equal(await consortium.FetchAsync(), await consortium.SimulateAsync(policy: "starting"));

        // No register objects to a first study, so each group is as exact as in the simulation.
        var totals = File.ReadAllText(consortium.PathOf("fetched", "totals.csv"));
        Assert.Equal(File.ReadAllText(consortium.PathOf("simulated", "totals.csv")), totals);
    }

    private string WriteWithTestSet(int tested) => Write(("split", i => i < tested ? "test" : "train"), ("outcome", Outcome));
}
