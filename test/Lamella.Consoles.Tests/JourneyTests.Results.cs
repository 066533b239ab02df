using System.IO.Compression;
using Microsoft.Playwright;
using static Lamella.Consoles.Tests.BrowserPerson;

namespace Lamella.Consoles.Tests;

/// <summary>The steps after the study has ended: its result, the use of its model, and an external validation.</summary>
public sealed partial class JourneyTests
{
    private const string Unusual = $"New 2 {Markup}";

    private async Task ReadResultAsync()
    {
        await Birch.ClickAsync("Studies");
        await Birch.ClickAsync(Title);
        await Birch.SeeAsync(await Operator.Page.Locator(".headline").Last.InnerTextAsync());
        await Birch.SeeAsync("12 test patients");
        await Birch.InspectAsync("result");
        await ZipFile.ExtractToDirectoryAsync(await Birch.DownloadAsync("Download report and tables"), PathOf("report"));
        await ZipFile.ExtractToDirectoryAsync(await Birch.DownloadAsync("with its passport"), PathOf("report", "passport"));
        Assert.NotNull(StudyFiles.Read(PathOf("report")));
        Assert.Equal(PassportFolder.Open(PathOf("passport")).Key, PassportFolder.Open(PathOf("report", "passport")).Key);
        await Birch.ClickAsync("Read the report");
        await Birch.SeeAsync($"Steward {Markup}");
        await Birch.ClickAsync("Back to the study");
    }

    private async Task PredictAsync()
    {
        WriteNewPatients();
        await Birch.ClickAsync("Use a model");
        await Birch.ClickAsync(Title);
        await Birch.ChooseAsync("Folder of slides", "new-slides");
        await Birch.ChooseAsync("Table of patients", "new.csv");
        await Birch.Page.GetByLabel(FieldLabels.UnlikeSlides).CheckAsync();
        await Birch.InspectAsync("predict");
        await Birch.ClickAsync("Start the prediction");
        await Birch.SeeAsync("Predict 'new-slides' and 'new.csv'");
        await Programs["site run birch"].KillAsync();
        await Birch.InspectAsync("predictions-running");
        await StartSiteAsync("birch");
        await Birch.ClickAsync("Slides and jobs");
        await Birch.SeeAsync("30 slides ready");
        await Birch.ClickAsync("Use a model");
        await Birch.SeeAsync("Predicted 3 patients");
        await Birch.InspectAsync("predictions");

        await Birch.ClickAsync("Open the results");
        await Birch.SeeAsync("This is research");
        await Birch.SeeAsync("No result: no usable slide");
        await Birch.InspectAsync("prediction-results");
        Assert.Equal(5, File.ReadLines(await Birch.DownloadAsync("Download as CSV")).Count());
        var row = Birch.Page.Locator("tr", new() { HasText = Unusual });
        Assert.Contains("'age' is missing", await row.InnerTextAsync());
        var score = await row.Locator("b").InnerTextAsync();
        await row.GetByText("Heatmap").ClickAsync();
        await Birch.Page.Locator("#views[aria-busy=false] figure:not(.missing) canvas.map").WaitForAsync();
        await Assertions.Expect(Birch.Page.Locator("#case")).ToHaveTextAsync(Unusual);
        Assert.Matches($"{score}.*'age' is missing", await Birch.Page.Locator("#verdict").InnerTextAsync());
        await Birch.InspectAsync("prediction-heatmap");
        await Birch.ClickAsync("Console");
        await Birch.ClickAsync("Tokens");
        await Birch.InspectAsync("hospital-tokens");
    }

    /// <summary>Paints three more slides for Birch. Their table has no outcome, a missing age, and a patient without a slide.</summary>
    private void WriteNewPatients()
    {
        var painted = SyntheticConsortium.Write(PathOf("later"), new SyntheticOptions { Seed = 2, PatientsPerSite = 3, SlideWidth = 800 })
            .Single(hospital => hospital.Id == "birch");
        string[] slides = [.. Directory.GetFiles(painted.SlideFolder).Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal)];
        Directory.Move(painted.SlideFolder, PathOf("data", "birch", "new-slides"));
        File.WriteAllText(PathOf("data", "birch", "new.csv"), $"""
            {painted.PatientColumn},slide,{MapReader.ReadOrThrow(Path.Combine(painted.Folder, "map.yaml")).Columns["age"]}
            New 1,{slides[0]},58
            {CsvCell.Write(Unusual)},{slides[1]},
            New 3,{slides[2]},66
            New 4,,47
            """);
    }

    private async Task ValidateAsync()
    {
        await Operator.ClickAsync("Start an external validation");
        await Operator.InspectAsync("validation");
        await Operator.ClickAsync("Propose to these hospitals");
        await Operator.SeeAsync("0 of 1 hospitals have approved");
        await People["elm"].ClickAsync("Studies");
        await People["elm"].ClickAsync("Test of a finished model");
        await People["elm"].SeeAsync("To test a model that predicts response.");
    }
}
