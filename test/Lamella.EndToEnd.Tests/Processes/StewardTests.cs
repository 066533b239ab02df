namespace Lamella.EndToEnd.Tests;

/// <summary>A hospital's people with the real program: an approval is an act of a person, and the hospital can always stop.</summary>
public class StewardTests
{
    [Fact]
    public async Task Nothing_is_signed_but_what_was_read_whoever_asks()
    {
        using var hospitals = new TableConsortium(rounds: 1);
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data) { Hospitals = ["north"], Processes = [] };
        await consortium.ProposeAsync();
        await consortium.HearOfStudyAsync("north");
        var home = new SiteFolder(consortium.PlaceOf("north"));
        OpenPolicy.Write(home.Policy);
        var table = Path.Combine(hospitals.Data, "north", "table.csv");
        await DeployedConsortium.DoAsync("site", "cohort", "add", home.FullName, "all", "--map",
            Path.Combine(hospitals.Data, "north", "map.yaml"));

        // The text is piped, as by 'tee' or 'less': nobody was asked.
        string[] approve = ["site", "approve", home.FullName, "small", "--cohort", "all", "--by", "Dr North", "--role", "data steward"];
        Assert.Equal(1, (await LamellaCommand.RunAsync(approve)).Exit);
        Assert.Equal(1, (await LamellaCommand.RunAsync([.. approve, "--yes"])).Exit);
        Assert.False(File.Exists(home.Answers));

        // A row has come since it was read.
        var read = (await DeployedConsortium.DoAsync("site", "review", home.FullName, "small", "--cohort", "all", "--out",
            consortium.PathOf("dossier"))).Split('\n')[0];
        var before = await File.ReadAllTextAsync(table);
        await File.AppendAllTextAsync(table, "north999,1,1,1,1\n");
        var (exit, _, told) = await LamellaCommand.RunAsync([.. approve, "--yes", "--dossier", read]);
        Assert.True(exit == 1 && told.Contains(ErrorCodes.ReviewOutdated), told);
        Assert.False(File.Exists(home.Answers));
        await File.WriteAllTextAsync(table, before);

        // A program that connects to the socket and sends numbers of its own.
        using var client = new LocalClient(home.Socket, "");
        var study = (await client.GetAsync<SiteStatus>("status", default)).Studies.Single();
        Assert.True(await client.PostAsync<bool>("answers", new
        {
            study.Study,
            Kind = StudyAnswerKind.Approve,
            By = "Dr North",
            Role = "data steward",
            study.Metrics,
            Cohort = "all",
            Dossier = read,
            Purpose = "something else",
            LeastSamples = 1,
            MostSamples = 1_000_000,
            Patients = 1_000_000,
            Fingerprint = new string('0', 64),
        }, default));
        var approved = await SaidAsync<StudyApproved>(client, consortium.PathOf("ledger.txt"));
        Assert.Equal((1, 50, "a test"), (approved.LeastSamples, approved.MostSamples, approved.Purpose));
        Assert.NotEqual(new string('0', 64), approved.Cohort);
        Assert.Contains(read, await File.ReadAllTextAsync(home.Answers));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_site_keeps_its_grip_through_a_purge_and_its_people_can_stop_it_whether_or_not_it_runs()
    {
        using var hospitals = new TableConsortium(rounds: 1);
        await using var consortium = new DeployedConsortium(hospitals.StudyFile, hospitals.Data)
        {
            Hospitals = ["north", "south"],
            Processes = ["north", "south"],
        };
        await consortium.ProposeAsync();
        await consortium.HearOfStudyAsync("north");
        await consortium.HearOfStudyAsync("south");
        var home = consortium.PlaceOf("north");
        await DeployedConsortium.DoAsync("site", "reject", home, "small", "--by", "Dr North", "--reason", "not now");
        await DeployedConsortium.DoAsync("site", "purge", home, "small");

        var (exit, _, told) = await LamellaCommand.RunAsync("site", "run", home);
        Assert.True(exit == 1 && told.Contains(ErrorCodes.AlreadyRunning)
            && told.Contains(await File.ReadAllTextAsync(new SiteFolder(home).ProcessIdFile)), told);
        await DeployedConsortium.DoAsync("site", "status", home);
        await DeployedConsortium.DoAsync("site", "pause", home);

        // One that was killed: that is said, and its people can still pause it and revoke.
        var stopped = consortium.PlaceOf("south");
        OpenPolicy.Write(new SiteFolder(stopped).Policy);
        await DeployedConsortium.DoAsync("site", "cohort", "add", stopped, "all", "--map",
            Path.Combine(hospitals.Data, "south", "map.yaml"));
        await consortium.ReadAndApproveAsync("south", "small", "Dr South");
        await consortium.KillSiteAsync("south");
        Assert.Equal(1, (await LamellaCommand.RunAsync("site", "status", stopped)).Exit);
        var looked = await LamellaCommand.RunAsync("site", "doctor", stopped, "--json");
        Assert.Equal((1, "running", "fail"), (looked.Exit, First(looked.Output, "check"), First(looked.Output, "verdict")));
        await DeployedConsortium.DoAsync("site", "pause", stopped);
        await DeployedConsortium.DoAsync("site", "revoke", stopped, "small", "--by", "Dr South", "--reason", "moved");

        await consortium.StartSiteAsync("south");
        using var client = new LocalClient(new SiteFolder(stopped).Socket, "");
        Assert.True((await client.GetAsync<SiteStatus>("status", default)).IsPaused);
        Assert.Equal("moved", (await SaidAsync<ApprovalRevoked>(client, consortium.PathOf("ledger.txt"))).Reason);
    }

    private static string? First(string findings, string key) => JsonElement.Parse(findings)[0].GetProperty(key).GetString();

    /// <summary>What the site has said, as soon as the coordinator's ledger has it.</summary>
    private static async Task<T> SaidAsync<T>(LocalClient client, string file)
        where T : SiteStatement
    {
        T? said = null;
        await Eventually.HoldsAsync(
            async () =>
            {
                await using (var copy = File.Create(file))
                    await client.CopyAsync("ledger", copy, default);
                using var ledger = LedgerSource.Open(file);
                said = ledger.Select(e => EventEncoding.Decode(e.Body.AsSpan())).OfType<T>().LastOrDefault();
                return said is not null;
            },
            DeployedConsortium.Longest);
        return said!;
    }
}
