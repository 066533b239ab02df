using System.IO.Compression;
using Lamella.Pathology;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>A researcher with two hospitals keeps one pilot's pages open, while commands add cohorts and a study.</summary>
[Trait("Tier", "long")]
public sealed class ProjectPagesTests : ProjectTests
{
    private const int Own = 44, Graz = 22, Porto = 12;

    private BrowserPerson person = null!;

    [Fact]
    public async Task The_first_page_reaches_every_study_cohort_and_adjustment_without_a_restart()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        Paint();
        WriteTable(Table, "patient,age,response,hospital", Enumerable.Range(0, Own), DescribeOwn);
        using var output = new OutputWatcher("Open http");
        string[] words = ["pilot", PathOf("slides"), Table, "--outcome", "response", "--predictors", "age", "--out", Pilot,
            "--encoder", "built-in", "--open", "--unconfined"];
        var running = CommandRunner.RunAsync([PilotVerb.Create()], words, output, output, output.Stop.Token);
        Assert.True(await Task.WhenAny(running, output.Seen.Task) != running, $"{output}");
        person = await BrowserPerson.OpenAsync(browser, (await output.Seen.Task)["Open ".Length..]);

        await AddCohortsAndStudyAsync();
        await PredictAdjustedAsync();
        await DownloadForQuPathAsync();
        await OpenFurtherStudyAsync();
        await RemoveAdjustmentAsync();

        Assert.Empty(await person.LeaveAsync());
        await output.Stop.CancelAsync();
        Assert.Equal(0, await running);
        RequireSlidesAfterMove();
    }

    private static string DescribeOwn(int i) => $"{DescribePatient(i)},{(i < Own / 2 ? "Alder" : "Birch")}";

    private static string DescribeOther(int i) => $"{IdOf(i)},{40 + (i % 31)},{Answer(i % 4 != 0)},{Answer(i % 3 == 0)}";

    private static int CountMaps(ZipArchive archive, string folder) =>
        archive.Entries.Count(entry => entry.FullName.StartsWith($"{folder}/") && entry.Name.EndsWith(CaseBookFiles.WorldFile));

    private void Paint()
    {
        var options = new PaintedSlideOptions { OutputFolder = PathOf("painted"), Slides = Own + Graz + Porto, Width = 640, Seed = 3 };
        PaintedSlideBuilder.Build(options);
        foreach (var (place, slide) in Directory.GetFiles(PathOf("painted", "slides")).Order().Index())
        {
            var folder = place < Own ? "slides" : place < Own + Graz ? "graz" : "porto";
            File.Move(slide, Path.Combine(Directory.CreateDirectory(PathOf(folder)).FullName, $"{IdOf(place)}.tif"));
        }
    }

    private async Task AddCohortsAndStudyAsync()
    {
        WriteTable(PathOf("graz.csv"), "patient,age,response,relapse", Enumerable.Range(Own, Graz), DescribeOther);
        WriteTable(PathOf("porto.csv"), "patient,age,response,relapse", Enumerable.Range(Own + Graz, Porto), DescribeOther);
        await RunAsync(typed: null, "validate", Pilot, "--slides", PathOf("graz"), "--table", PathOf("graz.csv"), "--adjust");

        // A column that the first study does not use leaves it as it is, so it still takes a cohort.
        WriteTable(Table, "patient,age,response,hospital,relapse", Enumerable.Range(0, Own), i => $"{DescribeOwn(i)},{Answer(i % 3 == 0)}");
        await RunPilotAsync("slides", "--outcome", "relapse", "--site", "none");
        var joined = await RunAsync(typed: null, "validate", Pilot, "--slides", PathOf("porto"), "--table", PathOf("porto.csv"));
        Assert.Contains("The pilot's report has it as its external validation", joined);

        await person.Page.ReloadAsync();
        await person.SeeAsync("An adjustment is in force");
        await person.SeeAsync("pooled from the cohorts 'graz'");
        await person.InspectAsync("project-home");
    }

    private async Task PredictAdjustedAsync()
    {
        var slide = PathOf("graz", $"{IdOf(Own)}.tif");
        var damaged = PathOf("damaged.tif");
        File.WriteAllBytes(damaged, File.ReadAllBytes(PathOf("graz", $"{IdOf(Own + 1)}.tif"))[..2000]);
        await person.ClickAsync("Predict, adjusted");
        await person.TypeAsync("Path of their folder", PathOf("porto"));
        await person.TypeAsync("Path of their table", PathOf("graz.csv"));
        await person.ClickAsync("Predict all");
        await person.SeeAsync("Name each file after its patient");
        await person.TypeAsync("Patient's id", IdOf(Own));
        await person.Page.GetByLabel("Slide", new() { Exact = true }).SetInputFilesAsync([slide, damaged]);
        await person.Page.GetByLabel("age", new() { Exact = true }).FillAsync($"{40 + (Own % 31)}");
        await person.InspectAsync("project-predict");
        await person.ClickAsync("Predict");
        var typed = await person.DownloadAsync("Download as CSV");
        await person.InspectAsync("project-prediction");
        Assert.Contains("damaged", File.ReadAllText(typed));

        var cohort = Path.Combine(Pilot, "cohorts", "graz");
        var folder = Directory.CreateDirectory(PathOf("both")).FullName;
        File.Copy(slide, Path.Combine(folder, $"{IdOf(Own)}_a.tif"));
        File.Copy(damaged, Path.Combine(folder, $"{IdOf(Own)}_b.tif"));
        string[] files = ["--slides", folder, "--table", PathOf("graz.csv"), "--out", PathOf("new")];
        var said = await RunAsync(typed: null, ["predict", cohort, .. files]);
        Assert.Contains($"Left out: '{IdOf(Own)}_b.tif'", said);
        Assert.Equal(ReadAdjusted(PathOf("new", ModelJob.Predictions)), ReadAdjusted(typed), 1e-5);

        await person.ClickAsync("Pilot");
        await person.ClickAsync("Predict");
        await person.SeeAsync($"age: {40 + (Own % 31)}; adjusted to: graz");
        await person.InspectAsync("project-predictions");
        await person.ClickAsync("Pilot");

        static double ReadAdjusted(string file) =>
            double.Parse(File.ReadLines(file).First(row => row.StartsWith(IdOf(Own))).Split(',')[^1]);
    }

    private async Task DownloadForQuPathAsync()
    {
        await person.ClickAsync("Download for QuPath");
        await person.InspectAsync("project-qupath");
        using (var all = await ZipFile.OpenReadAsync(await person.DownloadAsync("Download")))
            Assert.Equal((Own, Graz, Porto), (CountMaps(all, "qupath"), CountMaps(all, "qupath-graz"), CountMaps(all, "qupath-porto")));

        await person.TypeAsync("Only these patients", "K-999");
        await person.ClickAsync("Download");
        await person.SeeAsync("have no patient 'K-999'");
        await person.TypeAsync("Only these patients", $"{IdOf(1)}\n{IdOf(Own - 1)}");
        using (var chosen = await ZipFile.OpenReadAsync(await person.DownloadAsync("Download")))
            Assert.Equal((2, 0), (CountMaps(chosen, "qupath"), CountMaps(chosen, "qupath-graz")));
        await person.ClickAsync("Pilot");
    }

    private async Task OpenFurtherStudyAsync()
    {
        await person.ClickAsync("pilot/studies/relapse");
        await person.SeeAsync("Prediction of relapse");
        await person.InspectAsync("project-further");
        await person.Page.GetByLabel("See the heatmaps of").First.ClickAsync();
        await person.Page.Locator("#views[aria-busy=false] figure:not(.missing) canvas.map").First.WaitForAsync();
        await person.SeeAsync("Prediction of relapse");
        await person.ClickAsync("Pilot");
        await person.Page.GetByRole(AriaRole.Link, new() { Name = "pilot", Exact = true }).ClickAsync();
    }

    private void RequireSlidesAfterMove()
    {
        Directory.Move(Pilot, PathOf("moved"));
        var study = PilotProject.Open(PathOf("moved"));
        using var reservation = study.Project.TryReserve();

        var job = PilotPrediction.Find(study, $"{PilotPrediction.List(study)[0].Id}").Job;
        var rows = SlideStore.ReadRows(SlideStoreFolder.FindStoreOf(job.Map.Bags)!);
        Assert.Equal(2, rows.Count(row => File.Exists(row.File)));
    }

    private async Task RemoveAdjustmentAsync()
    {
        await person.ClickAsync("Remove the adjustment");
        await Assertions.Expect(person.Page.GetByText("An adjustment is in force")).ToHaveCountAsync(0);
        Assert.DoesNotContain("adjusted risks have", await RunAsync(typed: null, "validate", Path.Combine(Pilot, "cohorts", "graz")));
    }
}
