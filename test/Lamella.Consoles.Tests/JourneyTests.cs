using System.IO.Compression;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Lamella.Consoles.Tests.BrowserPerson;

namespace Lamella.Consoles.Tests;

/// <summary>
/// A whole study from the browser, on real processes under the starting policy. A terminal only starts programs and joins. Birch has a
/// foreign table and the viewer, Alder a new steward, and Elm rejects.
/// </summary>
[Trait("Tier", "long")]
public sealed partial class JourneyTests : FolderTests
{
    private const string Title = $"Response from tissue {Markup}";

    private const string Protocol = $$$"""
        study: tissue
        title: 'Response from tissue {{{Markup}}}'
        question: Does the slide tell who responds?
        runs: deployed
        seeds: [1]
        sites: [{id: alder}, {id: birch}, {id: cedar}, {id: elm}]
        dictionary:
          - {name: age, meaning: Age at diagnosis, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
          - {name: response, meaning: Response to treatment, type: code, codes: ["no", "yes"], knownAt: later}
        task: {kind: binary, outcome: response, positive: "yes"}
        inputs: {clinical: [age], standardise: declared, bags: {dimension: 64, standardise: reusable, pool: [mean, spread]}, fusion: early}
        split: {kind: seeded, testShare: 0.4}
        model: {head: logistic}
        training: {rounds: 12, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
        strategies: [{kind: lbfgs}]
        secureAggregation: {blur: on, deadlineHours: 72, attempts: 3}
        quorum: {sites: 3}
        reporting: {minimumCell: 5, bootstrap: 20, tileCategories: [lesion, lymphocytes, stroma]}
        """;

    private readonly Dictionary<string, LamellaProcess> programs = [];
    private readonly Dictionary<string, BrowserPerson> people = [];
    private readonly Dictionary<string, WebAddress> addresses = [];
    private IBrowser browser = null!;

    private BrowserPerson Operator => people["c"];

    private BrowserPerson Birch => people["birch"];

    [Fact]
    public async Task Four_hospitals_run_a_study_and_question_its_model()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var chromium = browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = Chromium.Find() ?? throw new SkipTestException("needs Chromium (Debian's package chromium)") });
        var hospitals = SyntheticConsortium.Write(PathOf("data"), new SyntheticOptions { PatientsPerSite = 30, SlideWidth = 800 });
        foreach (var hospital in hospitals.Where(h => h.Id is "alder" or "cedar"))
            DemoHospital.Extract(hospital, CancellationToken.None);
        File.Copy(PathOf("data", "alder", "store", "contract.json"), PathOf("data", "birch", "contract.json"));

        await FoundAsync();
        foreach (var hospital in hospitals)
            await AdmitAsync(hospital.Id);
        await ProposeAsync();
        await ExtractAndMapAsync(hospitals.Single(h => h.Id == "birch"));
        await DecideAsync();
        await WatchAsync();
        await ReadResultAsync();
        await RefuteAsync();
        await ReviewTilesAsync();
        await PredictAsync();
        await ValidateAsync();
        await LookAroundAndRevokeAsync();

        List<string> complaints = [];
        foreach (var person in people.Values)
            complaints.AddRange(await person.LeaveAsync());
        Assert.True(complaints.Count == 0, string.Join('\n', complaints));
        Assert.All(programs.Values, program => Assert.DoesNotContain(ErrorCodes.ProgramFault, program.Output));
    }

    public override void Dispose()
    {
        foreach (var program in programs.Values)
            program.Dispose();
        base.Dispose();
    }

    [GeneratedRegex(@"http\S+/welcome\S+")]
    private static partial Regex Link();

    private async Task FoundAsync()
    {
        var address = $"127.0.0.1:{Ports.FindFree()}";
        await Terminal.DoAsync("coordinator", "init", PathOf("c"), "--federation", "Trees", "--address", address, "--listen", address);
        await StartAsync("listens on", "coordinator", "run", "c");
        await OpenFirstAccountAsync("coordinator", "c", $"Operator {Markup}");
        await Operator.InspectAsync("overview-empty");
        await Operator.ClickAsync("People");
        await Operator.ClickAsync("Change");
        await Operator.Page.GetByLabel("Researcher").First.CheckAsync();
        await Operator.ClickAsync("Save");
    }

    private async Task AdmitAsync(string site)
    {
        await Operator.ClickAsync("Hospitals");
        await Operator.TypeAsync("Short name", site);
        await Operator.Page.GetByText("Create a join code").DblClickAsync();
        var words = await Terminal.JoinAsync(PathOf(site), await Operator.CopyAsync());
        await Operator.SeeAsync($"{site} waits for admission");
        await Operator.TypeAsync("Its six words", words);
        if (site == "elm")
            await Operator.InspectAsync("hospitals");
        await Operator.ClickAsync($"Admit {site}");
        if (!WorkerSandbox.Detect().IsActive)
            File.WriteAllText(PathOf(site, "policy.yaml"), File.ReadAllText(PathOf(site, "policy.yaml")).Replace("required", "optional"));
        await StartSiteAsync(site);
        await Operator.Page.Locator("li", new() { HasText = site }).GetByText("Connected", new() { Exact = true }).WaitForAsync();
        if (site == "alder")
            return;
        var link = DemoAccounts.Create(new ConsoleOptions(PathOf(site), AddressOf(site)), site, $"Staff of {site}",
            [.. SiteConsole.Kind.Everyone]);
        await StartWebAsync("site", "console", site);
        await (people[site] = await OpenAsync(browser, $"{link}")).ClickAsync("Continue");
    }

    private async Task ProposeAsync()
    {
        await Operator.ClickAsync("Propose");
        await Operator.TypeAsync("Purpose", $"To predict response {Markup}");
        await Operator.TypeAsync("Protocol", Protocol.Replace("rounds: 12", "rounds: twelve"));
        await Operator.ClickAsync("Propose to the hospitals");
        await Operator.SeeAsync("Line 14, training.rounds");
        await Operator.InspectAsync("propose-refused");
        await File.WriteAllTextAsync(PathOf("study.yaml"), Protocol);
        await Operator.Page.GetByLabel("Protocol file").SetInputFilesAsync(PathOf("study.yaml"));
        await Assertions.Expect(Operator.Page.Locator("textarea")).ToHaveValueAsync(Protocol);
        await Operator.ClickAsync("Propose to the hospitals");
        await Operator.SeeAsync($"To predict response {Markup}");

        // Fixed secrets draw the same patients in every run.
        var study = JsonElement.Parse(await Terminal.DoAsync("study", "status", "tissue", "--at", PathOf("c"), "--json"));
        foreach (var site in new[] { "alder", "birch", "cedar" })
            DurableFile.Replace(StudySecrets.FileOf(new SiteFolder(PathOf(site)).Studies, study.GetProperty("study").GetString()!),
                file => file.Write(SHA256.HashData(Encoding.UTF8.GetBytes(site))));
        await Operator.ClickAsync("Overview");
        await Operator.SeeAsync("Waiting for");
        await Operator.InspectAsync("overview");
        await Operator.Page.GetByRole(AriaRole.Link, new() { Name = "tissue", Exact = true }).ClickAsync();
    }

    private async Task ExtractAndMapAsync(SyntheticSite birch)
    {
        await Birch.ClickAsync("Studies");
        await Birch.ClickAsync(Title);
        await Birch.ClickAsync("Extract your slides");
        foreach (var isCancelled in new[] { true, false })
        {
            await Birch.ChooseAsync("Folder of slides", "slides");
            await Birch.ChooseAsync("The study's extraction contract", "contract.json");
            await Birch.TypeAsync("Column with the patient's id", birch.PatientColumn);
            await Birch.TypeAsync("Column with the slide's file", birch.SlideColumn);
            await Birch.ClickAsync("Start extraction");
            if (isCancelled)
                await Birch.Page.EvaluateAsync("document.querySelector('button.danger')?.click()");
            await Birch.SeeAsync(isCancelled ? "by console:birch" : "30 slides ready");
        }

        await Birch.InspectAsync("jobs");
        await Birch.ClickAsync("Studies");
        await Birch.InspectAsync("inbox");
        await Birch.ClickAsync(Title);
        await Birch.InspectAsync("choose-data");
        await Birch.ClickAsync("Match its columns");
        var own = MapReader.ReadOrThrow(Path.Combine(birch.Folder, "map.yaml"));
        await Birch.ChooseAsync("Patient", birch.PatientColumn);
        await Birch.ChooseAsync("age", own.Columns["age"]);
        await Birch.ChooseAsync("response", own.Columns["response"]);
        foreach (var (cell, code) in own.Codes["response"])
            await Assertions.Expect(Birch.Page.GetByLabel(cell, new() { Exact = true })).ToHaveValueAsync("=" + code);
        await Birch.InspectAsync("match");
        await Birch.ClickAsync("Save and check");
    }

    private async Task DecideAsync()
    {
        var (cedar, elm) = (people["cedar"], people["elm"]);
        await elm.ClickAsync(Title);
        await elm.ClickAsync("Reject this study");
        await elm.TypeAsync("Reason", $"No ethics vote {Markup}");
        await elm.ClickAsync("Reject and sign");

        // Cedar pauses, so that the study waits while its site is away.
        foreach (var step in new[] { "Health", "Pause new work", "Studies", Title, "Match its columns", "Save and check" })
            await cedar.ClickAsync(step);
        await cedar.SeeAsync("No column is chosen for response.");
        await cedar.ChooseAsync("response", "PCR");
        await cedar.ClickAsync("Save and check");
        await cedar.SeeAsync("match your codes");
        await cedar.ChooseAsync("0", "no");
        await cedar.ChooseAsync("1", "yes");
        await cedar.ClickAsync("Save and check");

        var manager = await OpenFirstAccountAsync("site", "alder", "Administrator of alder");
        await manager.ClickAsync("People");
        await manager.TypeAsync("Name", $"Steward {Markup}");
        await manager.TypeAsync("Account", "steward");
        await manager.Page.GetByLabel("Steward").Last.CheckAsync();
        await manager.ClickAsync("Create a sign-in link");
        await manager.InspectAsync("people");
        var steward = people["steward"] = await OpenAsync(browser, await manager.CopyAsync());
        await steward.InspectAsync("welcome");
        await steward.SetUpAsync();
        foreach (var step in new[] { Title, "Match its columns", "Save and check", "Read the full dossier" })
            await steward.ClickAsync(step);
        await steward.InspectAsync("dossier");
        await steward.ClickAsync("Back to the study");
        await Assertions.Expect(steward.Page.Locator(".brief dt"))
            .ToHaveTextAsync(["What is asked", "Which data", "What leaves", "Who sees it", "Main risk"]);
        await steward.InspectAsync("decide");
        foreach (var person in new[] { steward, Birch, cedar })
        {
            await person.ClickAsync("Approve and sign as");
            await person.SeeAsync("Approved and signed");
        }

        Assert.InRange(steward.Clicks, 1, 10);
    }

    private async Task WatchAsync()
    {
        await Operator.Page.GetByRole(AriaRole.Heading, new() { Name = "Training", Exact = true }).WaitForAsync();
        await programs["site run cedar"].KillAsync();
        await Operator.SeeAsync("Waiting for cedar");
        await Operator.InspectAsync("study-waiting");

        // Consoles that are killed lose neither a session nor an act, and the study does not need them.
        await programs["coordinator console c"].KillAsync();
        await programs["site console alder"].KillAsync();
        await StartSiteAsync("cedar");
        await people["cedar"].ClickAsync("Health");
        await people["cedar"].ClickAsync("Resume work");
        await Terminal.DoAsync("study", "watch", "tissue", "--at", PathOf("c"));
        await StartWebAsync("coordinator", "console", "c");
        await StartWebAsync("site", "console", "alder");
        await people["steward"].ClickAsync("Activity");
        await people["steward"].SeeAsync("Approved and signed");
        await people["steward"].InspectAsync("activity");

        await Operator.SeeAsync("Read the report");
        await Assertions.Expect(Operator.Page.Locator("tr", new() { HasText = "cedar" }).Locator(".badge")).ToHaveTextAsync("Connected");
        await Operator.SeeAsync("change of the weights by round");
        await Operator.InspectAsync("study-ended");
        await Operator.ClickAsync("Read the report");
        await Operator.SeeAsync($"Steward {Markup}");
        await Operator.InspectAsync("report");
        await Operator.ClickAsync("Back to the study");
        await ZipFile.ExtractToDirectoryAsync(await Operator.DownloadAsync("Model with passport"), PathOf("passport"));
        Assert.True(PassportFolder.Open(PathOf("passport")).ProvesIdentity);
        await Operator.ClickAsync("Model card");
        await Operator.InspectAsync("card");
        await Operator.ClickAsync("Back to the study");
    }

    private async Task RefuteAsync()
    {
        var viewer = await StartWebAsync("site", "viewer", "birch");
        Assert.Contains("keeps this process from opening network connections", viewer.Output);
        await Birch.ClickAsync("Studies");
        await Birch.ClickAsync("Open the cases");
        await Birch.SeeAsync("30 cases");
        await Birch.Page.Locator("#views[aria-busy=false]").WaitForAsync();
        var box = (await Birch.Page.Locator(".slide").BoundingBoxAsync())!;
        await Birch.Page.Keyboard.PressAsync("d");
        await Birch.Page.Mouse.MoveAsync(box.X + (0.2f * box.Width), box.Y + (0.2f * box.Height));
        await Birch.Page.Mouse.DownAsync();
        foreach (var (x, y) in new[] { (0.55f, 0.15f), (0.6f, 0.8f), (0.25f, 0.85f) })
            await Birch.Page.Mouse.MoveAsync(box.X + (x * box.Width), box.Y + (y * box.Height), new() { Steps = 4 });
        await Birch.Page.Mouse.UpAsync();
        await Birch.SeeAsync("the tissue that you drew");
        Assert.True((await Birch.Page.Locator("#drawn dd").AllInnerTextsAsync()).Distinct().Count() > 1);
        await Birch.InspectAsync("cases");
        Assert.StartsWith("Random tiles can matter as much",
            await Birch.Page.EvaluateAsync<string>("Proof.describeRegion(0.95, 0.984, [0.84, 0.976], true)"));

        // All tiles alone are the whole case.
        await Birch.ClickAsync("Use visible area");
        await Birch.SeeAsync("The region contains all tiles");
        var results = await Birch.Page.Locator("#drawn dd").AllInnerTextsAsync();
        Assert.Equal(results[0], results[2]);

        var patient = await Birch.Page.Locator("#case").InnerTextAsync();
        await Birch.ClickAsync("Console");
        await Birch.ClickAsync("Patients");
        await Birch.TypeAsync("Patient's id", patient);
        await Birch.TypeAsync("The id again", patient);
        await Birch.ClickAsync("Exclude the patient");
        await Birch.InspectAsync("patients");
        await Birch.ClickAsync("Studies");
        await Birch.ClickAsync("Open the cases");
        await Birch.SeeAsync("29 cases");
        Assert.DoesNotContain(patient, await Birch.Page.Locator("#cases a").AllInnerTextsAsync());
        await Birch.ClickAsync("Console");
    }

    private async Task ReviewTilesAsync()
    {
        await Birch.ClickAsync("Review tiles");
        await Birch.ClickAsync("Start");
        for (var tile = 1; tile <= 20; tile++)
        {
            await Birch.Page.Keyboard.PressAsync($"{1 + (tile % 3)}");
            await Birch.Page.GetByText(new Regex($"^Tile {tile}: .* Saved")).WaitForAsync();
        }

        await programs["site viewer birch"].KillAsync();
        await StartWebAsync("site", "viewer", "birch");
        await Birch.Page.ReloadAsync();
        await Birch.ClickAsync("Continue");
        await Birch.SeeAsync("you have named 20 tiles");
        await Birch.Page.WaitForFunctionAsync("() => document.getElementById('picture').naturalWidth > 0");
        await Birch.InspectAsync("review");
        while (!await Birch.Page.Locator("#end").IsVisibleAsync())
            await Birch.Page.Keyboard.PressAsync("1");
        await Birch.SeeAsync("Saved.");
        await Birch.ClickAsync("Console");
        await AllowTissueAsync();
        foreach (var step in new[] { "Send tissue counts", "Count the tiles" })
            await Birch.ClickAsync(step);
        await Birch.SeeAsync("1 reader");
        await Birch.InspectAsync("tissue");
        await Birch.ClickAsync("Sign and send");
        await Birch.SeeAsync("are signed and sent");
    }

    /// <summary>The starting policy withholds counts of tissue, so the hospital follows the page's advice.</summary>
    private async Task AllowTissueAsync()
    {
        await Birch.ClickAsync("Send tissue counts");
        await Birch.SeeAsync("approval withholds these counts");
        await Birch.ClickAsync("Policy");
        await Birch.TypeAsync("policy.yaml",
            File.ReadAllText(PathOf("birch", "policy.yaml")).Replace("metrics: [", "metrics: [tile-counts, "));
        await Birch.ClickAsync("Save");
        await Birch.SeeAsync("The policy is saved");
        await Birch.InspectAsync("policy");
        foreach (var step in new[] { "Studies", Title, "Decide again", "Check again" })
            await Birch.ClickAsync(step);
        await Birch.Page.GetByRole(AriaRole.Button, new() { Name = "Check again" }).ClickAsync();
        await Birch.Page.GetByLabel("Counts of the tissue").CheckAsync();
        await Birch.ClickAsync("all risks in detail");
        await Birch.InspectAsync("decide-again");
        await Birch.ClickAsync("Approve and sign as");
        await Birch.SeeAsync("Approved and signed");
    }

    private async Task LookAroundAndRevokeAsync()
    {
        await Birch.ClickAsync("Roll call");
        await Birch.TypeAsync("The words that were read aloud", await Birch.Page.Locator(".words").InnerTextAsync());
        await Birch.ClickAsync("Confirm the members");
        await Birch.SeeAsync("The keys of 4 members are confirmed");
        await Birch.InspectAsync("roll-call");
        await Birch.ClickAsync("What left");
        await Birch.ClickAsync("Compare the whole log");
        await Birch.SeeAsync("The log is valid");
        await Birch.SeeAsync("Study tissue, L-BFGS");
        await Birch.InspectAsync("egress");
        await Birch.ClickAsync("Health");
        await Birch.InspectAsync("health");
        foreach (var step in new[] { "Studies", Title, "Revoke the approval" })
            await Birch.ClickAsync(step);
        await Birch.TypeAsync("Reason", $"The vote has ended {Markup}");
        await Birch.InspectAsync("revoke");
        foreach (var step in new[] { "Revoke and stop", "Delete the study's data", "Delete for good" })
            await Birch.ClickAsync(step);
        await Birch.SeeAsync("are deleted here");
        Assert.Empty(Directory.GetFiles(PathOf("birch", "viewer"), "*.j*", SearchOption.AllDirectories));

        await Operator.ClickAsync("Hospitals");
        await Operator.Page.Locator("li", new() { HasText = "elm" }).Locator("summary").ClickAsync();
        await Operator.TypeAsync("Reason", "It has left");
        await Operator.ClickAsync("Revoke elm");
        await Operator.SeeAsync("elm is revoked");
        await Operator.ClickAsync("Tokens");
        await Operator.InspectAsync("tokens");
        await Operator.ClickAsync("Ledger");
        await Operator.ClickAsync("Verify the ledger");
        await Operator.SeeAsync("The ledger is valid");
        await Operator.SeeAsync($"The vote has ended {Markup}");
        await Operator.InspectAsync("ledger");
        await Operator.ClickAsync("Sign out");
        await Operator.InspectAsync("sign-in");
    }

    private async Task<BrowserPerson> OpenFirstAccountAsync(string host, string place, string name)
    {
        var person = people[place] = await OpenAsync(browser, Link().Match((await StartWebAsync(host, "console", place)).Output).Value);
        await person.TypeAsync("Your name", name);
        await person.TypeAsync("Account", "first");
        await person.SetUpAsync();
        return person;
    }

    private WebAddress AddressOf(string program) => addresses.GetValueOrDefault(program) ?? (addresses[program] = Terminal.ChooseAddress());

    private Task<LamellaProcess> StartSiteAsync(string site) =>
        StartAsync("Connected to the coordinator", "site", "run", site, "--data", PathOf("data", site));

    private Task<LamellaProcess> StartWebAsync(string host, string verb, string place) =>
        StartAsync($"The {verb} is running", host, verb, place, "--listen", $"{AddressOf(verb == "viewer" ? verb : place).Listen}");

    /// <summary>Starts a service with the program that hospitals and servers install.</summary>
    private async Task<LamellaProcess> StartAsync(string ready, string host, string verb, string place, params string[] more)
    {
        programs.GetValueOrDefault($"{host} {verb} {place}")?.Dispose();
        var program = programs[$"{host} {verb} {place}"] = LamellaProcess.StartAs([], [host, verb, PathOf(place), .. more],
            host == "site" ? "Lamella.Site.Program" : "Lamella.Coordinator.Program");
        await program.HearAsync(ready);
        return program;
    }
}
