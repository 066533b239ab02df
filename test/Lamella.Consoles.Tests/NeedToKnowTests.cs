using System.IO.Compression;
using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>Only those who need models and patients' data get them, and the steward knows what she permits.</summary>
public sealed class NeedToKnowTests : ConsoleTests
{
    private const string Map = """
        tables: [{file: export.csv, patient: Fallnummer}]
        columns: {age: Alter, response: Ansprechen}
        codes: {response: {ja: "yes", nein: "no"}}
        missingIn: {age: [k.A.]}
        absent: [size]
        """;

    [Fact]
    public async Task A_model_without_the_guarantee_goes_only_to_its_proposer_and_each_download_is_recorded()
    {
        await FinishAsync();
        var console = await StartAsync(CoordinatorConsole.Kind, null, ("colleague", "researcher"));
        var model = Coordinator.State.Runs.Values.Single().Model;
        string[] files = ["passport.zip", $"passport/{StartSpec.ModelName}", "models.zip", CoefficientTable.FileName];

        foreach (var account in new[] { "colleague", "operator", "auditor" })
        {
            var other = await console.EnterAsync(account);
            foreach (var file in files)
                Assert.Equal(HttpStatusCode.Forbidden, (await other.Http.GetAsync($"{Study}/results/{file}")).StatusCode);
            var names = await ListArchiveAsync(other);
            Assert.Contains(ReportWriter.FileName, names);
            Assert.DoesNotContain(names, name => name.EndsWith(".safetensors", StringComparison.Ordinal) || name.Contains("coefficients"));
        }

        var proposer = await console.EnterAsync("researcher");
        Assert.Contains($"passport/{StartSpec.ModelName}", await ListArchiveAsync(proposer));
        var taken = console.ReadActs().Split('\n').Where(line => line.Contains("Download a model") && line.Contains("Downloaded."));
        Assert.Contains("Test researcher", Assert.Single(taken));
        Assert.Contains(model, await File.ReadAllTextAsync(Path.Combine(CoordinatorFolder, "downloads.log")));
    }

    [Fact]
    public async Task With_a_token_another_researcher_gets_the_report_but_neither_the_model_nor_a_study_that_starts_from_it()
    {
        await FinishAsync();
        await Terminal.DoAsync("study", "fetch", "small", "--at", CoordinatorFolder, "--out", PathOf("own"));
        await Terminal.DoAsync("study", "evaluate", PathOf("own"), "--sites", "north", "--out", PathOf("test.yaml"));
        var model = Coordinator.State.Runs.Values.Single().Model;
        var console = await StartAsync(CoordinatorConsole.Kind, null, ("colleague", "researcher"));
        var token = await console.App.Services.GetRequiredService<AccountManager>().CreateTokenAsync("colleague", "a test", days: 1);
        using var client = new LocalClient(new Uri(console.Options.Address.Url, StudyVerbOptions.Api + "/"), token);
        var test = ProtocolReader.ReadOrThrow(PathOf("test.yaml")) with { Start = new StartSpec(model, null) };
        var study = await CoordinatorRequests.GetStudyAsync(client, "small", default);

        var fetched = await StudyDownload.FetchAsync(client, study, PathOf("other"), default);

        Assert.Contains("It goes only to Test researcher", fetched.Refusal);
        Assert.True(File.Exists(fetched.Report));
        Assert.Empty(Directory.GetFiles(PathOf("other"), "*.safetensors*", SearchOption.AllDirectories));
        await Assert.ThrowsCodeAsync(ErrorCodes.RoleMissing, () => client.CopyPassportAsync("small", null, Stream.Null, default));
        await Assert.ThrowsCodeAsync(ErrorCodes.RoleMissing, () => client.ProposeAsync(test, "a test", "Test researcher", default));
    }

    [Theory]
    [InlineData("signs out")]
    [InlineData("loses the role")]
    public async Task The_viewer_closes_with_the_session_in_the_console(string how)
    {
        var viewer = await StartViewerAsync();
        var console = await StartAsync(SiteConsole.Kind);
        var inConsole = await console.EnterAsync("pathologist", followsRedirects: false);
        var inViewer = Keep(new ConsoleVisitor(viewer.Services.GetRequiredService<WebAddress>().Url, followsRedirects: false));
        using var entered = await inConsole.Http.GetAsync($"{Study}/cases");
        using var unused = await inConsole.Http.GetAsync($"{Study}/cases");
        await inViewer.ReadAsync(entered.Headers.Location!.PathAndQuery);
        Assert.Equal(HttpStatusCode.Redirect, (await inViewer.Http.GetAsync("/")).StatusCode);

        if (how == "signs out")
            await inConsole.SendAsync("/", "/sign-out");
        else
            await console.App.Services.GetRequiredService<AccountManager>().UpdateAsync("pathologist", ["steward"], false, "administrator");

        Assert.Equal(HttpStatusCode.Unauthorized, (await inViewer.Http.GetAsync($"{Study}/cases.json")).StatusCode);
        Assert.Contains("This link has expired", await inViewer.ReadAsync(unused.Headers.Location!.PathAndQuery));
    }

    [Fact]
    public async Task A_check_that_counts_a_patient_who_has_withdrawn_since_is_not_offered_for_signing()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        Assert.Contains("Your data fit", await steward.ReadAsync(Study));

        await steward.SendAsync("/patients", "/patients/withdrawal", ("patient", "F-001"), ("again", "F-001"), ("reason", "by letter"));

        Assert.DoesNotContain("Approve and sign", await steward.ReadAsync(Study));
    }

    [Fact]
    public async Task No_update_leaves_while_an_exclusion_is_open()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        await AtSiteAsync(agent => agent.BeginExclusion());
        await steward.SendAsync(Study, $"{Study}/approval", ("metrics", "test-metrics"));
        await Eventually.HoldsAsync(() => SiteHost.RunAsync(agent => agent.View.OpenRuns.Any(run =>
            agent.View.RunOf(run).CurrentRound is not null)));

        await steward.SendAsync("/patients", "/patients/withdrawal", ("patient", "F-001"), ("again", "F-001"), ("reason", "by letter"));
        Assert.DoesNotContain(ReadEgress(), line => line.Kind == EgressKinds.Update.Name);
        await AtSiteAsync(agent => agent.EndExclusion(isStored: false));

        await Terminal.DoAsync("study", "watch", "small", "--at", CoordinatorFolder);
        var touched = await Terminal.DoAsync("ledger", "show", Site.FullName, "--touched-by", "F-001");
        Assert.Contains("No update of this hospital is based", touched);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task In_a_browser_the_steward_records_the_agreement_raises_the_budget_and_reads_all_that_left()
    {
        await File.WriteAllTextAsync(Site.Policy, DefaultPolicy.CreateText("*").Replace("required", "optional"));
        await ProposePrivateStudiesAsync("one", "two");
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var steward = await EnterAsync(browser, SiteConsole.Kind, "A data steward", "steward");

        await OpenAsync(steward, "small");
        await steward.SeeAsync("This study needs the consortium's agreement");
        await steward.ClickAsync("The consortium has signed an agreement");
        await steward.InspectAsync("agreement-needed");
        await steward.TypeAsync("Title and date of the consortium's agreement", "Data use agreement of 1 March");
        await steward.ClickAsync("Record the agreement");
        await steward.SeeAsync("Only the consortium's agreement protects patients");

        await OpenAsync(steward, "one");
        await steward.ClickAsync("Check with the same data");
        await steward.SeeAsync("Your data fit");
        await steward.SeeAsync("recognises at most 65 % of those who took part");
        Assert.Matches("(?s)Purpose.*To predict response.*age.*response", await steward.Page.Locator("#brief").InnerTextAsync());
        await steward.InspectAsync("private-decision");
        await steward.ClickAsync("Approve and sign");
        await Terminal.DoAsync("study", "watch", "one", "--at", CoordinatorFolder);

        await OpenAsync(steward, "two");
        await steward.ClickAsync("Check with the same data");
        await steward.SeeAsync("A budget of 12.6 would admit it");
        await steward.InspectAsync("budget-needed");
        await steward.TypeAsync("Privacy budget of a patient", "12.6");
        await steward.ClickAsync("Set the budget, and check again");
        await steward.SeeAsync("Your data fit");
        await steward.ClickAsync("Approve and sign");
        await Terminal.DoAsync("study", "watch", "two", "--at", CoordinatorFolder);
        await steward.ClickAsync("Policy");
        await steward.InspectAsync("policy-privacy");

        await steward.ClickAsync("What left");
        await steward.ClickAsync("All messages");
        var table = await File.ReadAllLinesAsync(await steward.DownloadAsync("Download the whole log"));
        Assert.InRange(table.Length - 1, 101, ReadEgress().Count);
        while (await steward.Page.GetByText("Older").CountAsync() > 0)
            await steward.ClickAsync("Older");
        await steward.SeeAsync("join");
        await steward.InspectAsync("egress-oldest");

        var auditor = await EnterAsync(browser, CoordinatorConsole.Kind, "An auditor", "auditor");
        await OpenAsync(auditor, "one");
        await auditor.SeeAsync("Model with passport");
        Assert.Empty(await steward.LeaveAsync());
        Assert.Empty(await auditor.LeaveAsync());
    }

    private static async Task<List<string>> ListArchiveAsync(ConsoleVisitor visitor)
    {
        await using var archive = new ZipArchive(await visitor.Http.GetStreamAsync("/studies/small/results/all.zip"));
        return [.. archive.Entries.Select(entry => entry.FullName)];
    }

    private async Task OpenAsync(BrowserPerson person, string study)
    {
        var hash = Coordinator.State.Studies.Values.Single(found => found.Protocol.Study == study).Study;
        await person.Page.GotoAsync($"{new Uri(new Uri(person.Page.Url), $"/studies/{Readable.Hash(hash)}")}");
    }

    private async Task<BrowserPerson> EnterAsync(IBrowser browser, ConsoleKind kind, string name, string role)
    {
        var options = new ConsoleOptions(kind == SiteConsole.Kind ? Site.FullName : CoordinatorFolder, Terminal.ChooseAddress());
        var link = DemoAccounts.Create(options, "reader", name, [role]);
        await StartAsync(kind, _ => options);
        var person = await BrowserPerson.OpenAsync(browser, $"{link}");
        await person.ClickAsync("Continue");
        return person;
    }

    private async Task ProposePrivateStudiesAsync(params string[] names)
    {
        await PutQuestionAsync(QuestionTests.Question);
        await File.WriteAllTextAsync(PathOf("data", "map.yaml"), Map);
        await Terminal.DoAsync("site", "cohort", "add", Site.FullName, "all", "--map", PathOf("data", "map.yaml"));
        await Terminal.DoAsync("site", "answer", Site.FullName, "first", "--cohort", "all", "--by", "test", "--yes");
        await Eventually.HoldsAsync(() => Coordinator.State.Questions.Values.Single().Answers.Length == 1);
        await Terminal.DoAsync("study", "new", "--answers", "first", "--at", CoordinatorFolder, "--out", PathOf("draft.yaml"),
            "--predictors", "age", "size");
        foreach (var name in names)
        {
            await Terminal.DoAsync("study", "propose", PathOf("draft.yaml"), "--at", CoordinatorFolder, "--purpose", "To predict response",
                "--by", "test", "--set", $"study={name}");
        }

        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 1 + names.Length);
    }

    private async Task FinishAsync()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        await steward.SendAsync(Study, $"{Study}/approval", ("metrics", "test-metrics"));
        await Terminal.DoAsync("study", "watch", "small", "--at", CoordinatorFolder);
    }

    private Task<bool> AtSiteAsync(Action<SiteAgent> act) => SiteHost.RunAsync(agent =>
    {
        act(agent);
        return true;
    });

    private List<EgressRecord> ReadEgress() => [.. EgressLog.Read(EgressLog.OpenText(Site.EgressLog))];
}
