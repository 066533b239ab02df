using System.Text.RegularExpressions;
using Lamella.Pathology;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

[Trait("Tier", "long")]
public sealed class SlideCorrectionTests : ConsoleTests
{
    private const string Page = "/stores/first/slides";

    private string Store => PathOf("north", "stores", "first");

    [Fact]
    public async Task A_pathologist_corrects_real_slides_in_a_browser()
    {
        var overviews = Path.Combine(SharedData.Require("overviews"), "slides");
        string[] files = ["msk001.jpg", "msk021.jpg", "msk089.jpg", "msk251.jpg", "qc1red.jpg", "big29.jpg"];
        var scans = Directory.CreateDirectory(PathOf("data", "scans", "responders")).FullName;
        Array.ForEach(files, file => File.Copy(Path.Combine(overviews, file), Path.Combine(scans, file)));
        var contract = ExtractionContract.Usual with { MicronsPerPixel = 8, TileSize = 32, MaxTiles = 200 };
        contract.Write(PathOf("data", "contract.json"));
        var console = await StartAsync(SiteConsole.Kind, configure: null, ("second", "steward"));
        var steward = await console.EnterAsync("steward");
        await StartViewerAsync();
        await ExtractAsync(steward, ("slides", "scans"), ("contract", "contract.json"), ("mpp", "8"));
        var before = ArchiveSlides.HashBags(Store);

        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var person = await BrowserPerson.OpenAsync(browser, $"{console.Links["pathologist"]}");
        await person.ClickAsync("Continue");
        await person.ClickAsync("Slides and jobs");
        await person.InspectAsync("stores-of-pathologist");
        await person.ClickAsync("Check the slides");
        await person.ClickAsync("How to correct");
        Assert.DoesNotContain("responders", await person.Page.ContentAsync());

        await UploadAsync(person, "msk001", Outline("Tumor", 700));
        await person.SeeAsync("Use the class Region*, Tissue or Ignore*.");
        await UploadAsync(person, "msk021", Outline("Ignore*", 700));
        await person.SeeAsync("Remove outlines");
        await person.ClickAsync("Exclude");
        await person.SeeAsync("Undo the exclusion");
        await person.InspectAsync("masks");
        Assert.Single(ArchiveSlides.HashBags(Store).Except(before));

        await person.ClickAsync("Undo the exclusion");
        await person.ClickAsync("Remove outlines");
        await Assertions.Expect(person.Page.GetByText("Remove outlines")).ToBeHiddenAsync();
        Assert.Equal(before, ArchiveSlides.HashBags(Store));

        await person.Page.GotoAsync($"{console.Links["administrator"]}");
        await person.ClickAsync("Continue");
        await person.ClickAsync("Activity");
        await person.InspectAsync("activity");
        Assert.Matches("(?s)pathologist.*Remove the outlines.*Undo.*Exclude.*Upload.*Refused", await person.Page.InnerTextAsync("main"));
        await AskForOutlinesAsync(person, console.Links["second"]);
        Assert.Empty(await person.LeaveAsync());
    }

    [Fact]
    public async Task Reports_count_the_corrections_and_an_approval_locks_the_store_until_its_study_ends()
    {
        var console = await StartAsync(SiteConsole.Kind);
        var steward = await console.EnterAsync("steward");
        var pathologist = await console.EnterAsync("pathologist");
        var viewer = (await StartViewerAsync()).Services.GetRequiredService<WebAddress>().Url;
        await ExtractArchiveAsync(steward, patients: 46);
        var slides = ArchiveSlides.ReadRows(Store);
        async Task<string> CorrectAsync(ConsoleVisitor person, int number, CorrectionKind kind)
        {
            var correction = new SlideCorrection(slides[number].Slide, kind) { Outlines = Outline("Ignore*", 224) };
            using var answer = await person.Http.PostAsJsonAsync(new Uri(viewer, "/stores/first/corrections"), correction);
            await WaitForJobsAsync(steward);
            return await answer.Content.ReadAsStringAsync();
        }

        await steward.ReadAsync("/stores/first/report");
        Assert.Contains("roles do not allow", await CorrectAsync(steward, 0, CorrectionKind.Exclude));
        Assert.Contains("Page 1 of 3", await pathologist.ReadAsync(Page));
        for (var number = 0; number < 5; number++)
            await CorrectAsync(pathologist, number, CorrectionKind.Exclude);
        await CorrectAsync(pathologist, 5, CorrectionKind.UploadOutlines);
        Assert.Equal(2, ArchiveSlides.ReadRows(Store)[5].TilesInBag);
        Assert.Equal("ACC-0006", Assert.Single(File.ReadLines(PathOf("fetched.txt")).Skip(slides.Count)));

        const string Counts = "Slides that a pathologist excluded: 5. Analysed slides with outlines: 1";
        await DraftAsync();
        await Terminal.DoAsync("simulate", PathOf("masks.yaml"), "--data", PathOf("."), "--out", PathOf("simulated"));
        Assert.Contains($"{Counts}.", await File.ReadAllTextAsync(PathOf("simulated", "members-report.html")));
        Assert.Contains($"{Counts} to 4.", await File.ReadAllTextAsync(PathOf("simulated", "report.html")));

        await Terminal.DoAsync("site", "pause", Site.FullName);
        await ApproveAsync();
        Assert.Contains("was approved with these slides", await CorrectAsync(pathologist, 0, CorrectionKind.Include));
        Assert.DoesNotContain("Upload outlines", await pathologist.ReadAsync(Page));
        await Terminal.DoAsync("site", "resume", Site.FullName);
        await Eventually.HoldsAsync(async () => (await steward.ReadAsync("/studies/masks")).Contains("Read the report"));
        Assert.Contains($"{Counts} to 4.", await steward.ReadAsync("/studies/masks/results/report.html"));

        await CorrectAsync(pathologist, 0, CorrectionKind.Include);
        await Terminal.DoAsync("site", "cohort", "exclude", Site.FullName, "all", "PAT-0002", "--by", "Steward");
        Assert.Contains("withdrawn consent", await CorrectAsync(pathologist, 1, CorrectionKind.UploadOutlines));
        Assert.Matches("(?s)<dd>45</dd>.*Excluded</dt>\\s*<dd>3</dd>", await pathologist.ReadAsync(Page));
    }

    /// <summary>Outlines the left part of a slide.</summary>
    private static byte[] Outline(string className, int right) => Encoding.UTF8.GetBytes($$$"""
        {"type":"Feature","properties":{"classification":{"name":"{{{className}}}"}},
        "geometry":{"type":"Polygon","coordinates":[[[0,0],[{{{right}}},0],[{{{right}}},3000],[0,3000]]]}}
        """);

    private static async Task UploadAsync(BrowserPerson person, string slide, byte[] outlines)
    {
        var button = person.Page.Locator("article", new() { HasText = slide }).GetByText("Upload outlines");
        var chooser = await person.Page.RunAndWaitForFileChooserAsync(() => button.ClickAsync());
        await chooser.SetFilesAsync(new FilePayload { Name = $"{slide}.geojson", MimeType = "application/geo+json", Buffer = outlines });
    }

    private static async Task ExtractAsync(ConsoleVisitor steward, params (string, string)[] source)
    {
        await steward.SendAsync("/jobs", "/jobs/extraction", [("store", "first"), .. source]);
        await WaitForJobsAsync(steward);
    }

    private static Task<TimeSpan> WaitForJobsAsync(ConsoleVisitor steward) =>
        Eventually.HoldsAsync(async () => !(await steward.ReadAsync("/jobs")).Contains("Cancel: "));

    private async Task AskForOutlinesAsync(BrowserPerson person, Uri stewardsLink)
    {
        var consortium = await StartAsync(CoordinatorConsole.Kind);
        await person.Page.GotoAsync($"{consortium.Links["researcher"]}");
        await person.ClickAsync("Continue");
        await person.ClickAsync("Ask");
        await person.ClickAsync("Response to therapy");
        await person.TypeAsync("Purpose", "a test");
        foreach (var step in new[] { "Continue", "Continue", "Continue", "Choose the stain" })
            await person.ClickAsync(step);
        await person.TypeAsync("Read only inside outlines of", "Tumor, Stroma");
        await person.InspectAsync("ask-for-outlines");
        await person.ClickAsync("Continue");
        await person.ClickAsync("Send the question");
        await person.Page.GotoAsync($"{stewardsLink}");
        await person.ClickAsync("Continue");
        await person.ClickAsync("Response to therapy");
        await person.SeeAsync("inside outlines of Tumor or Stroma");
        await person.InspectAsync("question-with-outlines");
    }

    private async Task ExtractArchiveAsync(ConsoleVisitor steward, int patients)
    {
        var rows = new List<string> { "patient,accession,age,response" };
        for (var number = 1; number <= patients; number++)
        {
            ArchiveSlides.Write(PathOf("pacs"), number, levels: 1);
            rows.Add($"PAT-{number:0000},ACC-{number:0000},{40 + (number * 7 % 31)},{(number % 2 == 0 ? "yes" : "no")}");
        }

        await File.WriteAllLinesAsync(PathOf("data", "north.csv"), rows);
        var fetch = $"echo $1 >> {PathOf("fetched.txt")}; cp {PathOf("pacs")}/$1/* .";
        OpenPolicy.Write(Site.Policy, ArchiveServer.NameCommand("/bin/sh", "-c", fetch, "sh", "{id}"));
        await ExtractAsync(steward, ("slides", "archive:pacs"), ("table", "north.csv"), ("slide", "accession"));
    }

    private async Task DraftAsync()
    {
        var draft = PathOf("masks.yaml");
        await Terminal.DoAsync("study", "new", "--table", PathOf("data", "north.csv"), "--bags", Store, "--outcome", "response",
            "--head", "linear", "--out", draft);
        await File.WriteAllTextAsync(draft, Regex.Replace(await File.ReadAllTextAsync(draft), "(?m)^(title|question):.*", "$1: Masks"));
    }

    private async Task ApproveAsync()
    {
        await File.WriteAllTextAsync(PathOf("masks.yaml"), (await File.ReadAllTextAsync(PathOf("masks.yaml"))).Replace("site-1", "north"));
        await Terminal.DoAsync("study", "propose", PathOf("masks.yaml"), "--at", CoordinatorFolder, "--purpose", "a test", "--by", "test");
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 2);
        await File.WriteAllTextAsync(PathOf("map.yaml"), "tables: [{file: data/north.csv, patient: patient}]");
        await Terminal.DoAsync("site", "cohort", "add", Site.FullName, "all", "--map", PathOf("map.yaml"), "--store", Store);
        var review = await Terminal.DoAsync("site", "review", Site.FullName, "masks", "--cohort", "all", "--out", PathOf("dossier"));
        await Terminal.DoAsync("site", "approve", Site.FullName, "masks", "--cohort", "all", "--by", "Test", "--role", "steward", "--yes",
            "--dossier", review.Split('\n')[0]);
    }
}
