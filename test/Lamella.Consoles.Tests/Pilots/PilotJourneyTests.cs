using System.IO.Compression;
using System.Net;
using Lamella.Pathology;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>One researcher's first hour. A script names the tiles by the review's key.</summary>
[Trait("Tier", "long")]
public sealed class PilotJourneyTests : PilotTests
{
    private const int Patients = 30;

    private BrowserPerson person = null!;

    [Fact(Explicit = true)]
    public async Task Three_classes_get_their_heatmaps_without_a_terminal()
    {
        string[] subtypes = ["basal", "her2", "luminal"];
        Paint();
        WriteTable(Patients, patient => subtypes[patient % subtypes.Length]);

        var (exit, output) = await RunAsync(typed: null, "--outcome", "Result", "--encoder", "built-in");

        Assert.True(exit == 0, output);
        Assert.True(File.Exists(Path.Combine(Output, "heatmaps", "index.html")));
    }

    [Fact]
    public async Task One_command_resumes_ends_in_the_browser_and_takes_in_new_slides()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var late = Paint();
        WriteTable(Patients + 2);

        using var interrupted = new OutputWatcher("3/4");
        interrupted.OnSeen = interrupted.Stop.Cancel;
        Assert.Equal(2, await StartAsync("Result\ngood\nbuilt-in\n1-2\n", interrupted, [], interrupted.Stop.Token));

        using var output = new OutputWatcher("Open http");
        var running = StartAsync(typed: "", output, ["--open"], output.Stop.Token);
        Assert.True(await Task.WhenAny(running, output.Seen.Task) != running, $"{output}");
        var address = new Uri((await output.Seen.Task)["Open ".Length..]);
        await RequireClosedAsync(address);
        person = await BrowserPerson.OpenAsync(browser, $"{address}");
        await ReviewTissueAsync();
        await CompareHeatmapsAsync();
        await DownloadForQuPathAsync();
        await PredictAsync(late[0]);
        await ExcludeSlideAsync();
        Assert.Empty(await person.LeaveAsync());
        await output.Stop.CancelAsync();
        Assert.Equal(0, await running);
        Assert.Contains($"Slides encoded: 0; kept from earlier: {Patients}", $"{output}");

        late.ForEach(slide => File.Move(slide, Path.Combine(Slides, Path.GetFileName(slide))));
        var (_, said) = await RunAsync(typed: null);
        Assert.Matches($"(?s)Slides encoded: 2;.* {Patients + 1} patients.*Tissue review: ", said);
        Assert.Matches("Network.*Regression|Regression.*Network", File.ReadAllText(Path.Combine(Output, "heatmaps", CaseBookFiles.Index)));
        Assert.True(new TileReviewFolder(Path.Combine(Output, "earlier", "1", "tissue")).HasAnswers);
    }

    private static async Task RequireClosedAsync(Uri address)
    {
        using var client = new HttpClient();
        foreach (var path in new[] { "/", "/report.html", $"/{new string('0', 32)}/report.html", "/assets/../stores/pilot/slides" })
            Assert.Equal(HttpStatusCode.Forbidden, (await client.GetAsync(new Uri(address, path))).StatusCode);

        using var home = await client.GetAsync(address);
        Assert.False(home.Headers.Contains("Set-Cookie"));
        Assert.Equal(["no-referrer"], home.Headers.GetValues("Referrer-Policy"));
        client.DefaultRequestHeaders.Host = "pages.example";
        Assert.Equal(HttpStatusCode.MisdirectedRequest, (await client.GetAsync(address)).StatusCode);
    }

    /// <returns>Two slides that are not in the folder yet.</returns>
    private List<string> Paint()
    {
        var hospitals = SyntheticConsortium.Write(PathOf("painted"), new SyntheticOptions { PatientsPerSite = 8, SlideWidth = 1400 });
        Directory.CreateDirectory(Slides);
        foreach (var (index, slide) in hospitals.SelectMany(hospital => Directory.GetFiles(hospital.SlideFolder).Order()).Index())
            File.Move(slide, Path.Combine(index < Patients ? Slides : Folder, SlideOf(index + 1)));
        return [PathOf(SlideOf(Patients + 1)), PathOf(SlideOf(Patients + 2))];
    }

    private async Task ReviewTissueAsync()
    {
        await person.ClickAsync("Review the tissue");
        await person.ClickAsync("Start");
        var tiles = new TileReviewFolder(Path.Combine(Output, "tissue")).ReadKey().Tiles;

        // A slide is excluded while the review is open, so the report must wait for its answers.
        var store = Path.Combine(Output, "store");
        var slide = SlideStore.ReadRows(store)[0].Slide;
        Correct(CorrectionKind.Exclude);
        foreach (var tile in tiles)
            await person.Page.Keyboard.PressAsync(tile.Kind == TileKind.Random ? "2" : "3");
        await person.ClickAsync("See the galleries");
        await person.SeeAsync("They are saved with your answers");
        await person.ClickAsync("Pilot");
        await person.SeeAsync("lacks the newest cohort, rival or tissue review, which is saved");
        await person.InspectAsync("pilot-corrected");
        Correct(CorrectionKind.Include);
        await person.Page.ReloadAsync();
        await person.SeeAsync("relies most on lymphocytes");
        await Assertions.Expect(person.Page.GetByText("from before your corrections")).ToHaveCountAsync(0);
        await person.InspectAsync("pilot");
        await person.ClickAsync("Open the report");
        await person.SeeAsync("relies most on lymphocytes");
        await person.InspectAsync("pilot-report");
        await person.ClickAsync("Back to");

        void Correct(CorrectionKind kind)
        {
            var contract = ExtractionContract.Read(Path.Combine(store, SlideStoreFolder.ContractName));
            using var opened = SlideStore.OpenForWriting(store, contract);
            new SlideCorrector(opened).Save(new SlideCorrection(slide, kind));
        }
    }

    private async Task CompareHeatmapsAsync()
    {
        await person.ClickAsync("See the heatmaps");
        await WaitForMapAsync();
        await person.InspectAsync("pilot-heatmaps");

        // Each patient is explained by the models of her fold, so the page shows the scores that were tested.
        var index = await person.Page.EvaluateAsync<JsonElement>("fetch('cases.json').then(response => response.json())");
        Assert.Equal((2, Patients), (index.GetProperty("models").GetArrayLength(), index.GetProperty("cases").GetArrayLength()));
        foreach (var (place, model) in index.GetProperty("models").EnumerateArray().Index())
        {
            var name = $"{model.GetProperty("name")}".ToLowerInvariant();
            var tested = ReadColumn(Path.Combine(Output, $"results/by-model/{name}/predictions/federated-{name}-seed42.csv"), "score");
            Assert.All(index.GetProperty("cases").EnumerateArray(),
                shown => Assert.Equal(tested[$"{shown.GetProperty("name")}"], shown.GetProperty("scores")[place].GetDouble(), 1e-3));
        }

        // The page tests only some patients, so it judges the primary model by the report's figure.
        var findings = JsonElement.Parse(await File.ReadAllTextAsync(Path.Combine(Output, "results", "findings.json")));
        var reported = findings.GetProperty("figures").EnumerateArray().First(figure => $"{figure.GetProperty("kind")}" == "overall");
        var inStudy = index.GetProperty("models")[0].GetProperty("inStudy");
        Assert.Equal(reported.GetProperty("low").GetDouble(), inStudy.GetProperty("interval").GetProperty("low").GetDouble(), 1e-3);

        await person.ClickAsync("Pilot");
    }

    private async Task DownloadForQuPathAsync()
    {
        await person.ClickAsync("Download for QuPath");
        using var files = await ZipFile.OpenReadAsync(await person.DownloadAsync("Download"));
        Assert.NotNull(files.GetEntry($"{CaseBookFiles.QuPath}/{CaseBookFiles.QuPathScript}"));
        await person.ClickAsync("Pilot");
    }

    private async Task PredictAsync(string slide)
    {
        await person.ClickAsync("Predict");
        await person.TypeAsync("Path of their folder", PathOf("absent"));
        await person.TypeAsync("Path of their table", Table);
        await person.ClickAsync("Predict all");
        await person.SeeAsync("does not exist");
        await person.TypeAsync("Patient's id", "P031");
        await person.Page.GetByLabel("Slide", new() { Exact = true }).SetInputFilesAsync(slide);
        await person.Page.GetByLabel("Age").FillAsync("52");
        await person.Page.GetByLabel("Ki67").FillAsync("51");
        await person.InspectAsync("pilot-predict");
        await person.ClickAsync("Predict");
        var typed = ReadColumn(await person.DownloadAsync("Download as CSV"), "probability of good");
        await person.InspectAsync("pilot-prediction");
        await person.ClickAsync("Heatmap");
        await WaitForMapAsync();
        await person.ClickAsync("Pilot");

        // The workbook has the same values for this patient.
        await Terminal.DoAsync("predict", Output, "--slides", slide, "--table", Table, "--out", PathOf("new"), "--unconfined");
        Assert.Equal(typed["P031"], ReadColumn(PathOf("new", ModelJob.Predictions), "probability of good")["P031"], 1e-5);
    }

    private async Task ExcludeSlideAsync()
    {
        await person.ClickAsync("Check the slides");
        await person.ClickAsync("Exclude");
        await person.SeeAsync("Saved.");
        await person.ClickAsync("Pilot");
        await person.SeeAsync("from before your corrections");
    }

    private Task WaitForMapAsync() => person.Page.Locator("#views[aria-busy=false] figure:not(.missing) canvas.map").First.WaitForAsync();

    private static Dictionary<string, double> ReadColumn(string file, string column)
    {
        var rows = File.ReadLines(file).Select(line => line.Split(',')).ToList();
        var place = rows[0].IndexOf(column);
        return rows.Skip(1).Where(row => row[place].Length > 0).ToDictionary(row => row[0], row => double.Parse(row[place]));
    }
}
