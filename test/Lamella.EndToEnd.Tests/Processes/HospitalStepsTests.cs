namespace Lamella.EndToEnd.Tests;

/// <summary>A hospital's steps with the real program: cohort, check, policy, approval.</summary>
public class HospitalStepsTests
{
    [Fact]
    public async Task A_site_checks_its_data_is_held_by_its_policy_and_approves_with_two_people()
    {
        using var hospitals = new TableConsortium(rounds: 1);
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data)
        {
            Hospitals = ["north"],
            Processes = [],
            Set = ["reporting.minimumCell=1"],
        };
        await consortium.ProposeAsync();
        var home = consortium.PlaceOf("north");
        await consortium.HearOfStudyAsync("north");

        // The policy it begins with: 5 patients a cell, and the study may report on a single one.
        Assert.Contains("smallestCell:",
            await DeployedConsortium.DoAsync("site", "status", home));
        var map = Path.Combine(hospitals.Data, "north", "map.yaml");
        await DeployedConsortium.DoAsync("site", "cohort", "add", home, "all", "--map", map);
        Assert.Contains("smallestCell", (await Assert.ThrowsAsync<InvalidOperationException>(
            () => consortium.ReadAndApproveAsync("north", "small", "Dr North"))).Message);

        OpenPolicy.Write(new SiteFolder(home).Policy);
        var passed = await DeployedConsortium.DoAsync("site", "check", home, "small", "--cohort", "all");
        Assert.Contains("seed 1: train 28 (0: ", passed);
        Assert.Contains("a training step here", passed);

        // A table that does not fit: everything is told here, and there a code.
        File.WriteAllText(Path.Combine(hospitals.Data, "north", "other.csv"), "id,a,b,y\n001,1,2,0\n002,x,2,1\n");
        await DeployedConsortium.DoAsync("site", "cohort", "add", home, "other", "--map", map, "--table",
            Path.Combine(hospitals.Data, "north", "other.csv"));
        Assert.Contains("'c'", await FailsAsync("site", "check", home, "small", "--cohort", "other"));
        await Eventually.HoldsAsync(async () => (await DeployedConsortium.DoAsync("study", "status", "small", "--at",
            consortium.Coordinator)).Contains("its data do not pass its check: LML2"));

        // The machine is looked at while the site runs, and the page for the firewall has the study's volume.
        var (_, looked, _) = await LamellaCommand.RunAsync("site", "doctor", home);
        Assert.All(["running", "connected", "work", "key", "coordinator", "clock"],
            check => Assert.Contains($"pass  {check}", looked));
        Assert.Contains("\n  minBatch: 16\n", looked);
        await DeployedConsortium.DoAsync("site", "doctor", home, "--ticket", consortium.PathOf("ticket.txt"));
        Assert.Contains("small   ", await File.ReadAllTextAsync(consortium.PathOf("ticket.txt")));

        // The paper for the data protection officer, at the coordinator and here; what is the hospital's stands in its own alone, and no
        // patient in any.
        await DeployedConsortium.DoAsync("study", "dossier", "small", "--at", consortium.Coordinator, "--out",
            consortium.PathOf("dossier"));
        var there = await DossierAsync(consortium);
        await DeployedConsortium.DoAsync("site", "review", home, "small", "--cohort", "all", "--out", consortium.PathOf("dossier"));
        var here = await DossierAsync(consortium);
        Assert.Contains("a test", there);
        Assert.DoesNotContain("approval.accounts", there);
        Assert.Contains("approval.accounts", here);
        Assert.DoesNotContain(hospitals.Data, here);
        Assert.All(["28 patients", "12 patients"], count => Assert.Contains(count, here));

        // Two people; one person twice is one.
        var text = await File.ReadAllTextAsync(new SiteFolder(home).Policy);
        await File.WriteAllTextAsync(new SiteFolder(home).Policy, text.Replace("accounts: [\"*\"]", "accounts: [\"*\"], persons: 2"));
        Assert.Contains("two people", await consortium.ReadAndApproveAsync("north", "small", "Dr North"));
        Assert.Contains("'Dr North'", (await Assert.ThrowsAsync<InvalidOperationException>(
            () => consortium.ReadAndApproveAsync("north", "small", "Dr Nord"))).Message);
        Assert.Equal(1, File.ReadLines(new SiteFolder(home).Answers).Count(line => line.Contains("first of two")));

        await File.WriteAllTextAsync(new SiteFolder(home).Policy, text);
        Assert.Contains("takes part", await consortium.ReadAndApproveAsync("north", "small", "Dr North"));

        // What is not over stays.
        Assert.Contains("LML8012", await FailsAsync("site", "purge", home, "small"));
        Assert.False(Directory.Exists(new SiteFolder(home).Purges));
    }

    private static async Task<string> DossierAsync(DeployedConsortium consortium) =>
        await File.ReadAllTextAsync(consortium.PathOf("dossier", "dossier.html"))
            + await File.ReadAllTextAsync(consortium.PathOf("dossier", "dossier.json"));

    private static async Task<string> FailsAsync(params string[] arguments)
    {
        var (exit, output, errors) = await LamellaCommand.RunAsync(arguments);
        Assert.NotEqual(0, exit);
        return output + errors;
    }
}
