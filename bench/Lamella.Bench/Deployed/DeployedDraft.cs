using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Drafts the study of breast cancer's subtype with one program, and runs it by the commands that people would type.</summary>
internal sealed partial class DeployedDraft(Installation lamella, string folder, PreparedData data)
{
    private const string Study = "trial", ProtocolFile = Study + ".yaml", MapEnding = ".map.yaml", Hub = "hub", Cohort = "all";

    public async Task<DeployedCost> RunAsync(bool isNetworkOnly)
    {
        var hospitals = await DraftAsync(isNetworkOnly);
        await using var relay = new ShapedRelay(new ConnectionShape()) { Target = Ports.FindFree() };
        await lamella.RunAsync(["coordinator", "init", Hub, "--federation", Study, "--address", $"127.0.0.1:{relay.Port}",
            "--listen", $"127.0.0.1:{relay.Target}"]);
        var coordinator = await lamella.StartAsync(["coordinator", "run", Hub], "listens on");
        await AwaitAsync(Hub, "admin.sock");
        foreach (var hospital in hospitals)
            await JoinAsync(hospital);
        await lamella.RunAsync(["study", "propose", ProtocolFile, "--at", Hub, "--purpose", "To measure it.", "--by", "the benchmark"]);
        foreach (var hospital in hospitals)
            await Eventually.HoldsAsync(async () => (await lamella.RunAsync(["site", "status", hospital])).Contains(Study));

        var beforeReviews = lamella.Services.ReadSeconds();
        var dossiers = await Task.WhenAll(hospitals.Select(ReviewAsync));
        var reviews = lamella.Services.ReadSeconds() - beforeReviews;
        await Task.WhenAll(hospitals.Zip(dossiers, ApproveAsync));
        await lamella.RunAsync(["study", "watch", Study, "--at", Hub]);
        await lamella.RunAsync(["study", "fetch", Study, "--at", Hub, "--out", "results"]);

        var dossier = JsonElement.Parse(await File.ReadAllTextAsync(Path.Combine(folder, "dossiers", hospitals[0], "dossier.json")));
        var stated = dossier.GetProperty("volume").GetProperty("bytesDown").GetInt64();
        var received = relay.BytesDown / hospitals.Length;
        var memory = PeakMemory.Parse(File.ReadLines($"/proc/{coordinator}/status"));
        return new DeployedCost(lamella.Services.ReadSeconds(), reviews, lamella.Typed.ReadSeconds(), received, stated, memory);
    }

    [GeneratedRegex("(?m)^(title|question):.*")]
    private static partial Regex Unwritten();

    [GeneratedRegex("(?s)  - name: clinical.*?(?=  - name: network)")]
    private static partial Regex Regressions();

    /// <returns>The hospitals.</returns>
    private async Task<string[]> DraftAsync(bool isNetworkOnly)
    {
        await lamella.RunAsync(["study", "new", .. data.Options, "--site", "hospital", "--outcome", "oncotree_code", "--positive", "ILC",
            "--predictors", OrdinaryStudies.AgeAndSex, "--out", ProtocolFile]);
        var file = Path.Combine(folder, ProtocolFile);
        var text = Unwritten().Replace(await File.ReadAllTextAsync(file), "$1: Ductal or lobular carcinoma");
        if (!Regressions().IsMatch(text))
            throw new InvalidOperationException("The draft does not have regressions and a network. Compare with 0.4.0 or later.");
        if (isNetworkOnly)
            text = Regressions().Replace(text, "").Replace("averageWith: regression, ", "").Replace("primary: result", "primary: network");
        await File.WriteAllTextAsync(file, text);
        var maps = Directory.GetFiles(Path.Combine(folder, Study), "*" + MapEnding).Order(StringComparer.Ordinal);
        return [.. maps.Select(map => Path.GetFileName(map)[..^MapEnding.Length])];
    }

    private async Task JoinAsync(string hospital)
    {
        var invitation = await lamella.RunAsync(["coordinator", "invite", Hub, hospital]);
        var joined = await lamella.RunAsync(["site", "join", hospital], invitation);
        var words = joined.Split('\n').First(line => line.StartsWith("  ", StringComparison.Ordinal));
        await lamella.RunAsync(["coordinator", "admit", Hub, hospital, .. words.Trim().Split(' ')]);
        await RecordAgreementAsync(hospital);
        await lamella.StartAsync(["site", "run", hospital], "Connected to the coordinator");
        await AwaitAsync(hospital, "site.sock");
    }

    /// <summary>The release that is timed beside this one needs no agreement, and has no option for it.</summary>
    private async Task RecordAgreementAsync(string hospital)
    {
        if ((await lamella.RunAsync(["site", "policy", "--help"])).Contains("--agreement"))
            await lamella.RunAsync(["site", "policy", hospital, "--agreement", "Made-up agreement"]);
    }

    /// <summary>Waits until a service takes commands.</summary>
    private Task<TimeSpan> AwaitAsync(string service, string socket) =>
        Eventually.HoldsAsync(() => File.Exists(Path.Combine(folder, service, socket)));

    /// <returns>What the review prints, which begins with the dossier's hash.</returns>
    private async Task<string> ReviewAsync(string hospital)
    {
        await lamella.RunAsync(["site", "cohort", "add", hospital, Cohort, "--map", $"{Study}/{hospital}{MapEnding}",
            "--data", data.Folder]);
        return await lamella.RunAsync(["site", "review", hospital, Study, "--cohort", Cohort, "--out", $"dossiers/{hospital}"]);
    }

    /// <summary>The steward lets the hospital's own model leave, if the program offers that.</summary>
    private Task<string> ApproveAsync(string hospital, string review)
    {
        string[] ownModel = review.Contains(SiteApproveVerb.OwnModelOption) ? [SiteApproveVerb.OwnModelOption] : [];
        return lamella.RunAsync(["site", "approve", hospital, Study, "--cohort", Cohort, "--by", "the benchmark", "--role", "steward",
            "--yes", "--dossier", review.Split('\n')[0], .. ownModel]);
    }
}

/// <summary>What a deployed study used.</summary>
/// <param name="Seconds">Processor time of the coordinator, the sites and their workers, from their start to the fetched results.</param>
/// <param name="ReviewSeconds">The part of it in which cohorts were added and reviewed.</param>
/// <param name="TypedSeconds">Processor time of all commands.</param>
/// <param name="ReceivedBytes">What a hospital received on average, with TLS and the ledger.</param>
/// <param name="StatedBytes">The maximum in its dossier.</param>
/// <param name="CoordinatorMebibytes">The coordinator's peak memory.</param>
internal sealed record DeployedCost(double Seconds, double ReviewSeconds, double TypedSeconds, long ReceivedBytes, long StatedBytes,
    double? CoordinatorMebibytes);
