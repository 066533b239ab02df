using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Consoles.Tests;

public sealed partial class ConsortiumTests : ConsoleTests
{
    [Fact]
    public async Task A_double_click_acts_once_and_both_clicks_get_its_answer()
    {
        var console = await StartAsync(CoordinatorConsole.Kind);
        var browser = await console.EnterAsync("operator", followsRedirects: false);
        var form = await browser.ReadFormAsync("/hospitals", "/hospitals/invitation");

        var clicks = await Task.WhenAll(Enumerable.Range(0, 2).Select(_ =>
            browser.PostAsync("/hospitals/invitation", form, ("site", "south"))));

        Assert.All(clicks, click => Assert.Equal(303, click.Status));
        Assert.Single(Coordinator.Log, line => line.Message.Contains("south was invited (account console:operator)"));
        var code = Secret().Match(await browser.ReadAsync("/hospitals")).Groups[1].Value;
        Assert.Equal(6, (await Terminal.JoinAsync(PathOf("south"), code)).Split(' ').Length);
        Assert.DoesNotContain(code, await browser.ReadAsync("/hospitals") + console.ReadActs());
    }

    [Fact]
    public async Task An_act_that_cannot_be_recorded_does_not_happen()
    {
        var console = await StartAsync(CoordinatorConsole.Kind);
        var browser = await console.EnterAsync("operator");
        File.Delete(Path.Combine(console.Options.State, "acts.log"));
        File.CreateSymbolicLink(Path.Combine(console.Options.State, "acts.log"), PathOf("missing", "acts.log"));

        Assert.Equal(400, (await browser.SendAsync("/hospitals", "/hospitals/invitation", ("site", "south"))).Status);
        Assert.Empty((await Coordinator.ShowAsync()).Invited);
    }

    [Fact]
    public async Task A_used_name_and_a_mistyped_hospital_are_caught_before_the_proposal_and_worded_in_the_activity()
    {
        var console = await StartAsync(CoordinatorConsole.Kind);
        var browser = await console.EnterAsync("researcher");
        async Task<string> ProposeAsync(string name, string site, string early = "") => (await browser.SendAsync("/propose", "/propose",
            ("purpose", "a test"), ("protocol", Protocol.Replace("north", site).Replace("small", name)), ("early", early))).Page;

        Assert.Contains("This protocol was proposed already", await ProposeAsync("small", "north"));
        Assert.Contains("A study called 'small' was proposed already", await ProposeAsync("small", "south"));
        Assert.Contains("The same study was proposed already, as 'small'", await ProposeAsync("again", "north"));
        Assert.Contains("No hospital 'nroth' was invited. Did you mean 'north'?", await ProposeAsync("next", "nroth"));
        Assert.Single(Coordinator.State.Studies);
        Assert.Contains("Has not joined the federation", await ProposeAsync("next", "nroth", "yes"));

        var acts = await (await console.EnterAsync("auditor")).ReadAsync("/acts");
        Assert.Contains(File.ReadLines(Path.Combine(SharedData.RepositoryRoot, "docs", "errors", "LML5003.md")).First()[12..], acts);
        Assert.Matches(@"(?s)Test researcher <small>researcher</small></td>\s*<td>Sign in by a link", acts);
    }

    [Fact]
    public async Task A_rejection_shows_its_reason_and_its_hospital_is_no_longer_waited_for()
    {
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        Assert.Contains("Waiting for hospitals", await researcher.ReadAsync("/"));

        await steward.SendAsync(Study, $"{Study}/rejection", ("reason", "No ethics vote"));
        await Eventually.HoldsAsync(() => Coordinator.State.Studies.Values.Single().Answers.Count == 1);

        Assert.Matches("(?s)0 of 1 hospitals have approved, 1 declined.*No ethics vote", await researcher.ReadAsync(Study));
        Assert.DoesNotContain("Waiting for hospitals", await researcher.ReadAsync("/"));
    }

    [Theory]
    [InlineData("site resume", "Health", null)]
    [InlineData("coordinator invite", null, "Hospitals")]
    [InlineData("site join", null, null)]
    public void A_remedy_names_the_page_of_its_own_console_and_keeps_any_other_command(string verb, string? site, string? coordinator)
    {
        var sent = LocalFault.Of(new LamellaException(ErrorCodes.UsageWrong, "No.", new NextStep("Do it", verb)));
        var fault = JsonSerializer.Deserialize<LocalFault>(JsonSerializer.Serialize(sent, LocalJson.Options), LocalJson.Options)!;

        Assert.Equal(($"Do it: ./lamella {verb} FOLDER", site, coordinator),
            (fault.Remedy, SiteConsole.Kind.FindPage(fault.Step!.Verb!), CoordinatorConsole.Kind.FindPage(fault.Step!.Verb!)));
    }

    [Fact]
    public async Task The_ledger_is_filtered_and_read_in_pages_without_a_gap()
    {
        var browser = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("auditor");
        await Terminal.DoAsync("study", "propose", PathOf("study.yaml"), "--at", CoordinatorFolder, "--purpose", "many", "--by", "test",
            "--set", "study=many", $"seeds=[{string.Join(", ", Enumerable.Range(1, 60))}]");
        async Task<List<int>> ReadAsync(string query) =>
            [.. Entry().Matches(await browser.ReadAsync("/ledger?" + query)).Select(entry => int.Parse(entry.Groups[1].Value))];

        var (newest, older) = (await ReadAsync(""), Older().Match(await browser.ReadAsync("/ledger")).Groups[1].Value);

        Assert.Equal(Enumerable.Range(0, newest[0] + 1).Reverse(), newest.Concat(await ReadAsync(older)));
        Assert.Equal([3, 2], await ReadAsync($"study={Study.Split('/')[^1]}"));
        Assert.Contains($"all {newest[0] + 1} entries", (await browser.SendAsync("/ledger", "/ledger/verification")).Page);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_laptop_proposes_watches_and_fetches_with_a_token_until_it_expires()
    {
        var certificate = LoopbackCertificate.Write(Folder);
        var console = await StartAsync(CoordinatorConsole.Kind,
            o => o with { Address = WebAddress.Parse($"{o.Address.Listen}", null, certificate.Chain, certificate.Key) });
        var token = await console.App.Services.GetRequiredService<AccountManager>().CreateTokenAsync("researcher", "laptop", days: 2);
        Task<(int Exit, string Output, string Errors)> RunAsync(params string[] words) => LamellaProcess.RunAsAsync(
            ["env", $"LAMELLA_TOKEN={token}", $"SSL_CERT_FILE={certificate.Chain}"],
                ["study", .. words, "--at", $"{console.Options.Address.Url}"]);

        var proposed = await RunAsync("propose", PathOf("study.yaml"), "--purpose", "remote", "--by", "another", "--set", "study=remote");
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        await steward.SendAsync(Study, $"{Study}/approval", ("metrics", "test-metrics"));
        var (watched, fetched) = (await RunAsync("watch", "small"), await RunAsync("fetch", "small", "--out", PathOf("out")));
        Time.Ahead = TimeSpan.FromDays(3);

        Assert.Contains("Proposed by Test researcher", proposed.Output + proposed.Errors);
        Assert.Equal((0, 0, ""), (watched.Exit, fetched.Exit, watched.Errors + fetched.Errors));
        Assert.Equal("small", PassportFolder.Open(PathOf("out", "passport")).Passport.Study);
        Assert.Contains($"{ErrorCodes.SignInRefused} The token is missing, unknown or expired", (await RunAsync("status", "small")).Errors);
    }

    [Fact]
    public async Task A_report_that_another_study_replaces_is_kept_with_its_own_model()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        await steward.SendAsync(Study, $"{Study}/approval", ("metrics", "test-metrics"));
        await Terminal.DoAsync("study", "watch", "small", "--at", CoordinatorFolder);
        await Terminal.DoAsync("study", "propose", PathOf("study.yaml"), "--at", CoordinatorFolder, "--purpose", "other", "--by", "test",
            "--set", "study=other");

        foreach (var study in new[] { "other", "small", "other" })
            await Terminal.DoAsync("study", "fetch", study, "--at", CoordinatorFolder, "--out", PathOf("out"));

        Assert.All(Directory.GetDirectories(PathOf("out", "earlier")).Append(PathOf("out")), folder => Assert.Equal(
            ProtocolReader.ReadOrThrow(Path.Combine(folder, "protocol.yaml"), []).Study == "small",
            Directory.Exists(Path.Combine(folder, "passport"))));
        Assert.Single(Directory.GetDirectories(PathOf("out", "earlier"), "passport", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task The_api_describes_all_its_routes_and_answers_errors_with_codes()
    {
        var console = await StartAsync(CoordinatorConsole.Kind);
        var browser = await console.EnterAsync("researcher");
        var made = await browser.SendAsync("/tokens", "/tokens", ("name", "test"), ("days", "1"));
        using var client = new LocalClient(new Uri(console.Options.Address.Url, "/api/v1/"), Secret().Match(made.Page).Groups[1].Value);

        var paths = JsonElement.Parse(await browser.Http.GetStringAsync("/api/v1/openapi.json")).GetProperty("paths").EnumerateObject();
        var invalid = await Assert.ThrowsAsync<LamellaException>(() =>
            client.PostAsync<StudyView>("protocols", new { protocol = Protocol.Replace("rounds: 3", "rounds: many"), purpose = "a test" },
                default));

        var routes = console.App.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Select(e => e.RoutePattern.RawText!).Where(route => route.StartsWith("/api/", StringComparison.Ordinal));
        Assert.Equal(routes.Except(["/api/v1/openapi.json"]).Order(), paths.Select(p => p.Name).Order());
        Assert.Equal(ErrorCodes.ProtocolInvalid, invalid.Code);
        Assert.Contains("line 13, training.rounds", invalid.Fault);
        var huge = await Assert.ThrowsAsync<LamellaException>(() =>
            client.PostAsync<string>("questions", new { question = new string('x', 3_000_000), purpose = "a test" }, default));
        Assert.Matches(@"The limit is 1(\.0)? MB", huge.Fault);
        Assert.Contains(ErrorCodes.SignInRefused, await browser.ReadAsync("/api/v1/status"));
        await browser.SendAsync("/tokens", "/tokens/deletion");
        Assert.Equal(ErrorCodes.SignInRefused,
            (await Assert.ThrowsAsync<LamellaException>(() => client.GetAsync<string>("name", default))).Code);
    }

    [GeneratedRegex("href=\"/ledger\\?([^\"]+)\">Older entries")]
    private static partial Regex Older();

    [GeneratedRegex("data-copy>([^<]+)")]
    private static partial Regex Secret();

    [GeneratedRegex("data-label=\"Entry\"[^>]*>(\\d+)")]
    private static partial Regex Entry();
}
