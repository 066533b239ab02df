using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

/// <summary>What a steward reads before the approval is what the site's egress log shows afterwards, for each way of training.</summary>
public sealed class DeclaredReleaseTests : FolderTests
{
    [Theory]
    [InlineData("steps")]
    [InlineData("exact")]
    [InlineData("perturbed")]
    [InlineData("private")]
    [InlineData("perturbed-folds", Traits = ["Tier", "long"])]
    [InlineData("drafted", Traits = ["Tier", "long"])]
    public async Task The_egress_log_has_exactly_the_files_that_the_dossier_declares(string way)
    {
        await using var consortium = await ProposeAsync(way);
        foreach (var site in consortium.Hospitals)
            await consortium.ApproveAsync(site);
        await consortium.FetchAsync();
        await consortium.EndSitesAsync();

        var dossier = JsonElement.Parse(File.ReadAllText(consortium.PathOf("dossiers", "north", DossierWriter.DocumentName)));
        var declared = dossier.GetProperty("releases").EnumerateArray()
            .ToDictionary(r => (Model: r.GetProperty("model").GetString()!, Round: r.GetProperty("round").GetString()!));
        using var ledger = LedgerSource.Open(consortium.PathOf("fetched", StudyDownload.Ledger));
        var events = ledger.Select(entry => EventEncoding.Decode(entry.Body.AsSpan())).ToList();
        var kinds = events.OfType<RoundOpened>().ToDictionary(e => $"{e.Run.ToText()} round {e.Round}",
            e => (e.Run.Strategy, e.Kind.ToString().ToLowerInvariant()));
        using var log = EgressLog.OpenText(new SiteFolder(consortium.PlaceOf("north")).EgressLog);
        var records = EgressLog.Read(log).ToList();
        var sent = records.Where(r => r.Kind == EgressKinds.Update.Name).DistinctBy(r => (r.About, r.Sha256))
            .ToLookup(r => kinds[r.About], r => r.Offset + r.Bytes);

        Assert.Equal(declared.Keys.Order(), sent.Select(files => files.Key).Order());
        foreach (var (kind, release) in declared)
        {
            var bytes = release.GetProperty("mostBytes").GetInt64();
            Assert.Equal(release.GetProperty("files").GetInt32(), sent[kind].Count());
            Assert.All(sent[kind], length => Assert.Equal(bytes, length));
        }

        var received = events.OfType<UpdateSubmitted>().Where(update => update.Site.Value == "north").Sum(update => update.BytesReceived);
        Assert.InRange(received, 1, dossier.GetProperty("volume").GetProperty("bytesDown").GetInt64());
        Assert.Empty(records.Select(r => r.Kind).Except(dossier.GetProperty("messages").EnumerateArray().Select(NameOf)));
        var statements = dossier.GetProperty("statements").EnumerateArray().ToDictionary(NameOf);
        foreach (var statement in events.OfType<SiteStatement>().Where(s => s.Site.Value == "north"))
        {
            var signed = JsonElement.Parse(EventEncoding.Encode(statement).AsSpan());
            var kept = statements[signed.GetProperty("event").GetString()!].GetProperty("fields").EnumerateArray()
                .Where(field => field.GetProperty("inThisStudy").GetString() is not ("always" or "asked for")).Select(NameOf);
            Assert.DoesNotContain(kept,
                name => signed.TryGetProperty(name, out var value) && value.GetRawText() is not ("null" or "0" or "[]"));
        }

        static string NameOf(JsonElement named) => named.GetProperty("name").GetString()!;
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_hospital_receives_no_more_than_the_dossier_states()
    {
        // With so many features, the optimiser's memory is far larger than the ledger and TLS, which the relay counts too.
        const int Features = 200, OtherBytes = 500_000;
        foreach (var site in DeployedConsortium.Sites)
            TrainingWays.WriteHospital(PathOf("data"), site, 40, Features);
        await File.WriteAllTextAsync(PathOf("study.yaml"), Shorten(TrainingWays.TextOf("drafted")));
        await using var relay = new ShapedRelay(new ConnectionShape()) { Target = Ports.FindFree() };
        await using var consortium = new DeployedConsortium(PathOf("study.yaml"), PathOf("data"))
        {
            Processes = [],
            Listen = $"127.0.0.1:{relay.Target}",
            Address = $"127.0.0.1:{relay.Port}",
            Set = [.. TrainingWays.Settings["drafted"], "reporting.bootstrap=20", $"inputs.bags.dimension={Features}"],
        };

        await consortium.ProposeAsync();
        foreach (var site in consortium.Hospitals)
            await consortium.ApproveAsync(site);
        await consortium.FetchAsync();

        var dossier = JsonElement.Parse(File.ReadAllText(consortium.PathOf("dossiers", "north", DossierWriter.DocumentName)));
        var stated = dossier.GetProperty("volume").GetProperty("bytesDown").GetInt64();
        Assert.InRange(relay.BytesDown / DeployedConsortium.Sites.Count(), stated / 5, stated + OtherBytes);
    }

    [Fact]
    public async Task A_policy_limits_the_outcomes_that_can_be_read_in_the_check_and_at_the_approval_alike()
    {
        string[] wide = ["inputs={bags: {dimension: 8, pool: [mean, spread, quartiles]}}"];
        await using var consortium = await ProposeAsync("perturbed", wide);
        await consortium.HearOfStudyAsync("north");
        var policy = new SiteFolder(consortium.PlaceOf("north")).Policy;
        await File.WriteAllTextAsync(policy, OpenPolicy.Agreed.Replace("# maxOutcomesRevealed: 20", "maxOutcomesRead: 80"));
        await consortium.DoAtAsync("north", "site", "cohort", "add", consortium.PlaceOf("north"), "all", "--map",
            PathOf("data", "north", "map.yaml"));

        var checks = StudyChecker.Check(PathOf("study.yaml"), PathOf("data"), [.. TrainingWays.Settings["perturbed"], .. wide], policy);
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            consortium.ReadAndApproveAsync("north", "small", "Dr North"));

        const string Reason = "updates.maxOutcomesRead: an attacker can read the outcomes of 100 % of the training patients";
        Assert.Contains(checks.Policy!.Refusals, objection => objection.Reason.StartsWith($"north: {Reason}", StringComparison.Ordinal));
        Assert.Contains(Reason, refusal.Message);
        var dossier = await File.ReadAllTextAsync(consortium.PathOf("dossiers", "north", DossierWriter.DocumentName));
        Assert.Contains($"It forbids this study: {Reason}", dossier);
        Assert.Contains("The sums reveal outcomes", dossier);
        Assert.Contains("at most 80 % of", await DeployedConsortium.DoAsync("site", "policy", consortium.PlaceOf("north")));
    }

    /// <summary>Two rounds end before a fit converges, so that the number of files is the declared one.</summary>
    internal static string Shorten(string protocol) => Regex.Replace(protocol, @"\b(rounds|minRounds): \d+", "$1: 2");

    private async Task<DeployedConsortium> ProposeAsync(string way, params string[] settings)
    {
        foreach (var site in DeployedConsortium.Sites)
            TrainingWays.WriteHospital(PathOf("data"), site, 40);

        await File.WriteAllTextAsync(PathOf("study.yaml"), Shorten(TrainingWays.TextOf(way)));
        var consortium = new DeployedConsortium(PathOf("study.yaml"), PathOf("data"))
        {
            Processes = [],
            Set = [.. TrainingWays.Settings[way], "reporting.bootstrap=20", .. settings],
        };
        await consortium.ProposeAsync();
        return consortium;
    }
}
