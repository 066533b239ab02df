using System.IO.Compression;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Lamella.Consoles.Tests.BrowserPerson;

namespace Lamella.Consoles.Tests;

/// <summary>
/// A whole study from the browser, with every console and the viewer behind nginx. A terminal only starts programs and joins. Birch has a
/// foreign table and the viewer, Alder a new steward with a password, and Elm rejects. All but Alder have single sign-on.
/// </summary>
[Trait("Tier", "long")]
public sealed partial class JourneyTests : Journey
{
    private const string SignOn = "Sign in with your organisation";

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
        inputs: {clinical: [age], standardise: declared, bags: {dimension: 64, standardise: noisy, pool: [mean, spread]}, fusion: early}
        split: {kind: seeded, testShare: 0.4}
        model: {head: logistic}
        training: {rounds: 12, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
        strategies: [{kind: lbfgs}]
        secureAggregation: {perturbation: on, deadlineHours: 72, attempts: 3}
        quorum: {sites: 3}
        reporting: {minimumCell: 5, bootstrap: 20, tileCategories: [lesion, lymphocytes, stroma]}
        """;

    private readonly Dictionary<string, Nginx> proxies = [];
    private readonly List<IdentityProvider> providers = [];

    [Fact]
    public async Task Four_hospitals_run_a_study_and_question_its_model()
    {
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
        await HandOverAsync();
        await LeaveAsync();
    }

    public override void Dispose()
    {
        foreach (var server in proxies.Values.Concat<IDisposable>(providers))
            server.Dispose();
        base.Dispose();
    }

    private protected override async Task<string[]> PlaceAsync(string program) => (await GetProxyAsync(program)).Options;

    private protected override async Task<BrowserPerson> OpenConsoleAsync(string site)
    {
        var address = (await GetProxyAsync(site)).Address.Url;
        var kind = site switch { "birch" => IdentityProvider.Keycloak, "cedar" => IdentityProvider.Adfs, _ => IdentityProvider.Entra };
        var provider = await IdentityProvider.StartAsync(Folder, kind, address);
        providers.Add(provider);
        provider.SetGroups(site, "data-stewards", "pathology", "it");
        provider.SetGroups("ward", $"nurses {Markup}");
        await StartWebAsync("site", "console", site, "--oidc", provider.Settings);
        var person = await OpenAsync(Browser, $"{address}");
        await person.ClickAsync(SignOn);
        await person.ProveAsync(site);
        return person;
    }

    private async Task<Nginx> GetProxyAsync(string program) =>
        proxies.GetValueOrDefault(program) ?? (proxies[program] = await Nginx.StartAsync(Folder));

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
        await Operator.SeeAsync("Waiting for hospitals");
        await Operator.InspectAsync("overview");
        await Operator.Page.GetByRole(AriaRole.Link, new() { Name = Title, Exact = true }).First.ClickAsync();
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
            await Birch.ChooseAsync("Column with the patient's id", birch.PatientColumn);
            await Birch.ChooseAsync("Column with the slide's file", birch.SlideColumn);
            await Birch.ClickAsync("Start extraction");
            if (isCancelled)
                await Birch.Page.EvaluateAsync("document.querySelector('form[action*=cancellation] button')?.click()");
            await Birch.SeeAsync(isCancelled ? "by console:sso%3Abirch" : "30 slides ready");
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
        var (cedar, elm) = (People["cedar"], People["elm"]);
        await elm.ClickAsync(Title);
        await elm.ClickAsync("Reject this study");
        await elm.TypeAsync("Reason", $"No ethics vote {Markup}");
        await elm.ClickAsync("Reject and sign");
        await elm.ProveAsync("elm");
        await elm.SeeAsync("One step is left");
        await elm.InspectAsync("signature");
        await elm.ClickAsync("Sign as Staff of elm");

        // Cedar pauses, so that the study waits while its site is away.
        foreach (var step in new[] { "Health", "Pause new work", "Studies", Title, "Match its columns", "Save and check" })
            await cedar.ClickAsync(step);
        await cedar.SeeAsync("No column is chosen for response.");
        await Assertions.Expect(cedar.Page.Locator("[aria-invalid]")).ToHaveAttributeAsync("name", "column response");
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
        var steward = People["steward"] = await OpenAsync(Browser, await manager.CopyAsync());
        await steward.InspectAsync("welcome");
        await steward.SetUpAsync();
        foreach (var step in new[] { Title, "Match its columns", "Save and check", "Read the full dossier" })
            await steward.ClickAsync(step);
        await steward.InspectAsync("dossier");
        await steward.ClickAsync("Back to the study");
        await Assertions.Expect(steward.Page.Locator(".brief dt"))
            .ToContainTextAsync(["What is asked", "Which data", "What leaves", "What members can learn"]);
        await steward.InspectAsync("decide");
        foreach (var person in new[] { steward, Birch, cedar })
        {
            await person.SignAsync("Approve and sign as");
            await person.SeeAsync("Approved and signed");
        }

        Assert.InRange(steward.Clicks, 1, 10);
    }

    private async Task WatchAsync()
    {
        await Operator.Page.GetByRole(AriaRole.Heading, new() { Name = "Training", Exact = true }).WaitForAsync();
        await Programs["site run cedar"].KillAsync();
        await Operator.SeeAsync("Waiting for cedar");
        await Operator.InspectAsync("study-waiting");

        // Consoles that are killed lose neither a session nor an act, and the study does not need them.
        await Programs["coordinator console c"].KillAsync();
        await Programs["site console alder"].KillAsync();
        await StartSiteAsync("cedar");
        await People["cedar"].ClickAsync("Health");
        await People["cedar"].ClickAsync("Resume work");
        await Terminal.DoAsync("study", "watch", "tissue", "--at", PathOf("c"));
        await StartWebAsync("coordinator", "console", "c");
        await StartWebAsync("site", "console", "alder");
        await People["steward"].ClickAsync("Activity");
        await People["steward"].SeeAsync("Approved and signed");
        await People["steward"].InspectAsync("activity");

        await Operator.SeeAsync("Read the report");
        await Assertions.Expect(Operator.Page.Locator("tr", new() { HasText = "cedar" }).Locator(".badge")).ToHaveTextAsync("Connected");
        await Assertions.Expect(Operator.Page.Locator("#summary")).ToBeVisibleAsync();
        await Assertions.Expect(Operator.Page.Locator(".curves")).ToHaveCountAsync(0);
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
        foreach (var step in new[] { "Studies", Title, "Roster of patients" })
            await Birch.ClickAsync(step);
        await Birch.SeeAsync("30 slides of 30 patients");
        await Birch.InspectAsync("roster");
        await Birch.ClickAsync("Console");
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
        await Birch.SignAsync("Exclude the patient");
        await Birch.InspectAsync("patients");
        await Birch.ClickAsync("Studies");
        await Birch.ClickAsync("Open the cases");
        await Birch.SeeAsync("29 cases");
        Assert.DoesNotContain(patient, await Birch.Page.Locator("#cases a").AllInnerTextsAsync());
        await Birch.ClickAsync("Console");
    }

    /// <summary>The protocol has fixed the kinds of tissue. The review survives a killed viewer, and single sign-on signs it.</summary>
    private async Task ReviewTilesAsync()
    {
        await Birch.ClickAsync("Studies");
        await Birch.ClickAsync($"Name {TissueQuestion.Tiles} tiles");
        await Birch.ClickAsync("Start");
        for (var tile = 1; tile <= 20; tile++)
        {
            await Birch.Page.Keyboard.PressAsync($"{1 + (tile % 3)}");
            await Birch.Page.GetByText(new Regex($"^Tile {tile}: .* Saved")).WaitForAsync();
        }

        await Programs["site viewer birch"].KillAsync();
        await StartWebAsync("site", "viewer", "birch");
        await Birch.Page.ReloadAsync();
        await Birch.ClickAsync("Continue");
        await Birch.SeeAsync("you have named 20 tiles");
        while (!await Birch.Page.Locator("#end").IsVisibleAsync())
            await Birch.Page.Keyboard.PressAsync("1");
        await Birch.SeeAsync(". Saved.");
        await Birch.ClickAsync("Console");
        foreach (var step in new[] { "Studies", "Sign the tissue counts" })
            await Birch.ClickAsync(step);
        await Birch.SeeAsync("1 reader");
        await Birch.SignAsync("Sign and send");
        await Birch.SeeAsync("has sent its counts");
    }

    private async Task LookAroundAndRevokeAsync()
    {
        await Birch.ClickAsync("Roll call");
        await Birch.TypeAsync("The words that were read aloud", await Birch.Page.Locator(".words").InnerTextAsync());
        await Birch.SignAsync("Confirm the members");
        await Birch.SeeAsync("The keys of 4 members are confirmed");
        await Birch.InspectAsync("roll-call");
        await Birch.ClickAsync("What left");
        await Birch.ClickAsync("Compare the whole log");
        await Birch.SeeAsync("The log is valid");
        await Birch.ClickAsync("All messages");
        await Birch.SeeAsync(", L-BFGS");
        await Birch.InspectAsync("egress");
        await Birch.ClickAsync("Health");
        await Birch.InspectAsync("health");
        foreach (var step in new[] { "Studies", Title, "Revoke the approval" })
            await Birch.ClickAsync(step);
        await Birch.TypeAsync("Reason", $"The vote has ended {Markup}");
        await Birch.InspectAsync("revoke");
        await Birch.SignAsync("Revoke and stop");
        await Birch.ClickAsync("Delete the study's data");
        await Birch.SignAsync("Delete for good");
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

    /// <summary>The next person at Birch's computer must sign in at the provider, and has no role.</summary>
    private async Task HandOverAsync()
    {
        await Birch.ClickAsync("Sign out");
        await Birch.SeeAsync("You are signed out.");
        await Birch.InspectAsync("sign-on");
        await Birch.ClickAsync(SignOn);
        await Birch.ProveAsync("ward");
        await Birch.SeeAsync("no role in this console");
        await Birch.ClickAsync("Use another account");
        await Birch.ProveAsync("birch");
        await Birch.ClickAsync("People");
        await Birch.SeeAsync($"The claim 'groups' has: /nurses {Markup}");
        await Birch.InspectAsync("people-without-role");
    }
}
