using System.IO.Compression;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Consoles.Tests;

/// <summary>What hospital and consortium do with a study that has ended.</summary>
public sealed partial class ResultTests : ConsoleTests
{
    private RunningConsole console = null!;
    private ConsoleVisitor steward = null!;

    [Fact]
    public async Task A_hospital_gets_the_report_the_signed_passport_and_the_figure_that_was_too_small_to_send()
    {
        await FinishAsync(withdrawn: ["F-011", "F-015"]);

        var result = JsonElement.Parse(await SiteAsync("result", "small", "--json", "--out", PathOf("out")));
        var predicted = ResultsFile().Match(await SiteAsync("predict", "small", "--table", "export.csv")).Groups[1].Value;
        await Terminal.DoAsync("study", "fetch", "small", "--at", CoordinatorFolder, "--out", PathOf("fetched"));

        // Four test patients who responded remain, and six who did not.
        var scores = File.ReadLines(predicted).Skip(1).Select(line => line.Split(',')).ToDictionary(c => c[0], c => double.Parse(c[1]));
        var auc = (from yes in new[] { 19, 39, 43, 47 }
                   from no in new[] { 3, 7, 23, 27, 31, 35 }
                   select scores[$"F-{yes:000}"] > scores[$"F-{no:000}"] ? 1.0 : 0).Average();
        Assert.Equal(46, scores.Count);
        Assert.Equal(auc, result.GetProperty("own")[0].GetProperty("federated").GetProperty("value").GetDouble(), 6);
        Assert.All(Coordinator.State.Runs.Values.Single().Scores, signed => Assert.Contains("fewer than 5", signed.Withheld));
        Assert.Matches($@"(?s)Federated model</dt>\s*<dd>{auc:0.000}.*Own model</dt>\s*<dd>[01]\.\d+.*10 test patients\. Not sent",
            await steward.ReadAsync(Study));
        var (own, fetched) = (PassportFolder.Open(PathOf("out", "passport")), PassportFolder.Open(PathOf("fetched", "passport")));
        Assert.Equal((fetched.Key, fetched.Passport.Files[StartSpec.ModelName]), (own.Key, own.Passport.Files[StartSpec.ModelName]));
        Assert.Equal(File.ReadAllText(PathOf("fetched", "results.json")), File.ReadAllText(PathOf("out", "results.json")));
        Assert.Contains(result.GetProperty("consortium").GetProperty("answers")[0].GetProperty("headline").GetString()!,
            own.Passport.Answer);

        // The hospital keeps the model that it has, although the coordinator would now refuse it.
        await RevokeAsync();
        await using var kept = new ZipArchive(await steward.Http.GetStreamAsync($"{Study}/passport"));
        Assert.NotNull(kept.GetEntry(PassportFolder.Facts));
        Assert.Contains("Download a model of study", console.ReadActs());
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_prediction_is_corrected_resumes_after_a_restart_shows_patients_only_in_the_viewer_and_is_purged()
    {
        await FinishAsync();
        await StartViewerAsync();
        var pathologist = await console.EnterAsync("pathologist");
        const string Rows = "\nF-001;61;2\nN-gap;k.A.;1\nN-old;610;3\nN-4;55;1\nN-5;64;2\n";
        await File.WriteAllTextAsync(PathOf("data", "new.csv"), "Fallnummer;Jahre;Grad" + Rows);
        Task<(int Status, string Page)> PredictAsync(string table) =>
            pathologist.SendAsync($"{Study}/prediction", $"{Study}/prediction", ("table", table));

        Assert.Contains("Choose a table with the columns Fallnummer, Alter, Grad.", (await PredictAsync("")).Page);
        Assert.Contains("Choose one of: export.csv, new.csv.", (await PredictAsync("old.csv")).Page);
        await PredictAsync("new.csv");
        Assert.Matches("(?s)'Alter'.*Add or rename the column", await ReadEndedAsync());
        await File.WriteAllTextAsync(PathOf("data", "new.csv"), "Fallnummer;Alter;Grad" + Rows);
        await pathologist.SendAsync("/predictions", "/predictions/repetition");
        await StopSiteAsync();
        await StartSiteAsync();

        Assert.Contains("Predicted 4 patients, 1 with a warning. No result for 1 other patient", await ReadEndedAsync());
        var results = $"/predictions/{(await SiteAsync("predictions"))[..12]}/results";
        Assert.Matches("(?s)This is research.*F-001.*No warning.*N-gap.*'age' is missing.*N-old.*no result.*'age' is far from",
            await pathologist.ReadAsync(results));
        Assert.DoesNotMatch("N-gap|N-old", await ReadEndedAsync() + await steward.ReadAsync(results) + console.ReadActs()
            + File.ReadAllText(Directory.GetFiles(Site.Studies, "*.prediction").Single()));

        await WithdrawAsync("F-001");
        Assert.Matches("(?s)^(?!.*F-001).*Predicted 3 patients", await pathologist.ReadAsync(results));
        Assert.Contains("are deleted here", (await steward.SendAsync(Study, $"{Study}/purge")).Page);
        Assert.Contains("There is no prediction", await pathologist.ReadAsync(results));
        Assert.DoesNotContain("new.csv' with", await steward.ReadAsync("/jobs"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_hospital_adjusts_the_risks_to_its_new_patients_and_later_predictions_get_a_further_column()
    {
        await FinishAsync();
        var head = Coordinator.State.Head;
        await WriteRespondersAsync("new.csv", count: 12);

        // The study's own table has 36 training patients and 12 test patients.
        var few = await Assert.ThrowsAsync<InvalidOperationException>(() => AdjustAsync("export.csv"));
        var fitted = await AdjustAsync("new.csv");
        var second = await Assert.ThrowsAsync<InvalidOperationException>(() => AdjustAsync("new.csv"));
        var later = await SiteAsync("predict", "small", "--table", "export.csv");

        Assert.Contains("and there are 12. The fit leaves out 36 patients who trained the model.", few.Message);
        Assert.Matches("leaves out 36 patients who trained.*fitted to 24 patients of 'new.csv'.*was put in force", fitted);
        Assert.Matches($"(?s)in force for this model already.*site predict {Site.FullName} .* --adjust false", second.Message);
        Assert.Matches($"(?s)24 patients of 'new.csv'.*is in force.*site predict {Site.FullName} small .*--adjust false", later);
        var lines = ReadResults(later);
        Assert.StartsWith("adjusted probability", lines[0][^1]);
        Assert.All(lines[1..], cells => Assert.True(double.Parse(cells[^1]) > double.Parse(cells[1])));
        Assert.Equal(head, Coordinator.State.Head);

        await steward.SendAsync(Study, $"{Study}/purge");
        Assert.Empty(Directory.GetFiles(Site.FullName, $"*{RiskAdjustment.FileName}", SearchOption.AllDirectories));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task An_adjustment_stays_as_it_was_fitted_until_the_page_or_the_terminal_removes_it()
    {
        await FinishAsync();
        var page = $"{Study}/prediction";
        await WriteRespondersAsync("new.csv", count: 12);
        await AdjustAsync("new.csv");
        var id = (await SiteAsync("predictions"))[..12];

        await WriteRespondersAsync("new.csv", count: 20);
        Assert.Contains("fitted to 24 patients", await SiteAsync("predictions", "--repeat", id));
        Assert.Matches("(?s)An adjustment is in force.*fitted to 24 patients", await steward.ReadAsync(page));
        var refused = await steward.SendAsync(page, page, ("table", "new.csv"), ("adjust", "yes"));
        Assert.Contains("first remove it on the model", refused.Page);

        await steward.SendAsync(page, $"{Study}/adjustment/removal");
        Assert.DoesNotContain("is in force", await steward.ReadAsync(page));
        Assert.Equal("warnings", ReadResults(await SiteAsync("predictions", "--repeat", id))[0][^1]);

        Assert.Contains("fitted to 32 patients", await AdjustAsync("new.csv"));
        Assert.Contains("The adjustment is removed", await SiteAsync("predict", "small", "--adjust", "false"));
        Assert.Contains("No adjustment is in force", await SiteAsync("predict", "small", "--adjust", "false"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task An_adjustment_without_a_gain_is_reported_and_not_put_in_force()
    {
        await FinishAsync();
        Task WriteAsync(int responders) => File.WriteAllLinesAsync(PathOf("data", "alike.csv"), Enumerable.Range(0, 40)
            .Select(i => $"N-{i};60;2;{(i < responders ? "ja" : "nein")}").Prepend("Fallnummer;Alter;Grad;Ansprechen"));

        // These patients respond as often as the model predicts.
        await WriteAsync(responders: 0);
        var risk = double.Parse(ReadResults(await SiteAsync("predict", "small", "--table", "alike.csv"))[1][1]);
        await WriteAsync((int)Math.Round(40 * risk));
        var fitted = await AdjustAsync("alike.csv");

        Assert.Contains("show no gain. The adjustment was not put in force.", fitted);
        Assert.Equal("warnings", ReadResults(fitted)[0][^1]);
        Assert.DoesNotContain("is in force", await steward.ReadAsync($"{Study}/prediction"));
    }

    [Fact]
    public async Task The_check_of_a_study_names_both_outcomes()
    {
        await MatchAsync(await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward"));

        var check = await SiteAsync("check", "small", "--cohort", new CohortStore(Site).List().Single().Name);

        Assert.Matches(@"36 \(no: \d+, yes: \d+\)", check);
    }

    [Fact]
    public async Task A_token_reads_the_result_and_starts_and_deletes_a_prediction()
    {
        await FinishAsync();
        var token = await console.App.Services.GetRequiredService<AccountManager>().CreateTokenAsync("pathologist", "test", 1);
        using var api = new LocalClient(new Uri(console.Options.Address.Url, "/api/v1/"), token);

        var result = await api.GetAsync<JsonElement>("studies/small/result", default);
        var job = await api.PostAsync<JsonElement>("predictions", new { study = "small", table = "export.csv" }, default);
        Assert.Single(await api.GetAsync<List<JsonElement>>("predictions", default));
        await api.PostAsync<bool>($"predictions/{job.GetProperty("id")}/deletion", true, default);

        var own = result.GetProperty("own")[0];
        var signed = Coordinator.State.Runs.Values.Single().ScoreOf(new SiteId("north"), ArmNames.OwnModels)!;
        Assert.Equal(signed.Metrics[0].Value!.Value, own.GetProperty("alone").GetProperty("value").GetDouble(), 4);
        Assert.Contains("no predictions", await SiteAsync("predictions"));
        Assert.Empty(Directory.GetFiles(PathOf("north", "viewer"), "*.json", SearchOption.AllDirectories));
        Assert.Contains("Predict with a model of study small (API)", console.ReadActs());
    }

    [Fact]
    public async Task The_consortium_proposes_the_validation_that_the_command_drafts_and_a_revoked_hospital_gets_no_passport()
    {
        await FinishAsync();
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        async Task<string> ValidateAsync(string site) =>
            (await researcher.SendAsync($"{Study}/validation", $"{Study}/validation", ("sites", site), ("purpose", "a test"))).Page;
        await Terminal.DoAsync("study", "fetch", "small", "--at", CoordinatorFolder, "--out", PathOf("out"));
        await Terminal.DoAsync("study", "evaluate", PathOf("out"), "--sites", "north", "--out", PathOf("small-validation.yaml"));

        Assert.Contains("Unknown hospital: south.", await ValidateAsync("south"));
        Assert.Matches("Test of a finished model.*” is proposed", await ValidateAsync("north"));
        Assert.Matches("(?s)” is proposed.*small-validation-2", await ValidateAsync("north"));

        Assert.Contains(ProtocolEncoding.Hash(ProtocolReader.ReadOrThrow(PathOf("small-validation.yaml"))), Coordinator.State.Studies.Keys);
        Assert.Contains(AccuracyAnswer.Question, await researcher.ReadAsync(Study));
        await FollowLedgerAsync();
        const string Page = "/studies/small-validation";
        await steward.SendAsync(Page, $"{Page}/check", ("cohort", new CohortStore(Site).List().Single().Name));
        await Eventually.HoldsAsync(async () => (await steward.ReadAsync(Page)).Contains("Approve and sign"));
        await steward.SendAsync(Page, $"{Page}/approval", ("metrics", "test-metrics"));
        await WatchAsync("small-validation");
        Assert.Matches("(?s)How well does the model predict.*no own model. 12 test patients",
            await SiteAsync("result", "small-validation"));
        await RevokeAsync();
        Assert.Contains("The coordinator refuses to send the model's passport", await steward.ReadAsync($"{Study}/passport"));
    }

    [GeneratedRegex("Results: (.+)")]
    private static partial Regex ResultsFile();

    private static List<string[]> ReadResults(string output) =>
        [.. File.ReadLines(ResultsFile().Match(output).Groups[1].Value).Select(line => line.Split(','))];

    /// <summary>Writes the study's table with further patients, who have all responded.</summary>
    private Task WriteRespondersAsync(string table, int count)
    {
        var added = Enumerable.Range(1, count).Select(i => $"N-{i};New {i};{40 + i};{1 + (i % 3)};ja;B");
        return File.WriteAllLinesAsync(PathOf("data", table), File.ReadLines(PathOf("data", "export.csv")).Concat(added));
    }

    private Task<string> AdjustAsync(string table) => SiteAsync("predict", "small", "--table", table, "--adjust");

    /// <summary>Runs the study, until the site's copy of the ledger has its end.</summary>
    private async Task FinishAsync(params string[] withdrawn)
    {
        steward = await (console = await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        foreach (var patient in withdrawn)
        {
            await WithdrawAsync(patient);
            await MatchAsync(steward);
        }

        await steward.SendAsync(Study, $"{Study}/approval", ("metrics", "test-metrics"));
        await WatchAsync("small");
    }

    private async Task WatchAsync(string study)
    {
        await Terminal.DoAsync("study", "watch", study, "--at", CoordinatorFolder);
        await FollowLedgerAsync();
    }

    private async Task FollowLedgerAsync() =>
        await Eventually.HoldsAsync(async () => await SiteHost.GetHeadAsync() == Coordinator.State.Head);

    private async Task RevokeAsync()
    {
        await steward.SendAsync(Study, $"{Study}/revocation", ("reason", "a test"));
        await Eventually.HoldsAsync(() =>
            Coordinator.State.Studies.Values.SelectMany(s => s.Answers.Values).Any(a => a is ApprovalRevoked));
    }

    private async Task WithdrawAsync(string patient) =>
        await steward.SendAsync("/patients", "/patients/withdrawal", ("patient", patient), ("again", patient), ("reason", "by letter"));

    private async Task<string> ReadEndedAsync()
    {
        await Eventually.HoldsAsync(async () => !(await SiteAsync("predictions")).Contains("Running"));
        return await steward.ReadAsync("/predictions");
    }

    private Task<string> SiteAsync(string verb, params string[] more) => Terminal.DoAsync(["site", verb, Site.FullName, .. more]);
}
