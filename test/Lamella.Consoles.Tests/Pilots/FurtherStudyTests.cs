using System.IO.Compression;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

[Trait("Tier", "long")]
public sealed class FurtherStudyTests : ProjectTests
{
    [Fact]
    public async Task Outcomes_and_encoders_stand_side_by_side_and_no_model_is_lost()
    {
        WriteTable(Table, "patient,age,response,relapse", Enumerable.Range(0, Patients), i => $"{DescribePatient(i)},{Answer(i % 3 == 0)}");
        WriteBags("features", Enumerable.Range(0, Patients));
        WriteBags("others", Enumerable.Range(0, Patients), encoder: 2);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
        var model = await File.ReadAllBytesAsync(Path.Combine(Pilot, "results", "passport", StartSpec.ModelName));

        await RunPilotAsync("features", "--outcome", "relapse");
        var third = await RunPilotAsync("others");
        var repeated = await RunPilotAsync("features", "--outcome", "relapse");

        var second = Path.Combine(Pilot, "studies", "response-others");
        var difference = ReadFigure(second, "overall").GetProperty("value").GetDouble()
            - ReadFigure(Pilot, "overall").GetProperty("value").GetDouble();
        Assert.Contains($"{Math.Abs(difference):0.000} (", third[third.IndexOf("The difference from pilot", StringComparison.Ordinal)..]);
        Assert.Equal(["age"], ProtocolReader.ReadOrThrow(Path.Combine(Pilot, "studies", "relapse", "study.yaml")).Inputs.Clinical);
        Assert.Contains($"paired on {Patients} patients", third);
        Assert.Contains("paired on", await Terminal.DoAsync("compare", Pilot, second));
        Assert.Matches("(?s)already finished.*has run 3 studies", repeated);
        Assert.All([Pilot, second], study => Assert.Contains("has tried 3 studies", ReadReport(study)));
        Assert.Equal(model, await File.ReadAllBytesAsync(Path.Combine(Pilot, "results", "passport", StartSpec.ModelName)));
        Assert.False(Directory.Exists(Path.Combine(Pilot, "earlier")));
    }

    [Fact]
    public async Task The_first_page_leads_to_each_study_each_cohort_and_the_model()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var all = Enumerable.Range(0, Patients + 24).ToList();
        WriteTable(Table, "patient,age,response,cohort", all, i => $"{DescribePatient(i)},{(i < Patients ? "internal" : "external")}");
        WriteBags("features", all);
        WriteBags("others", all, encoder: 2);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
        await RunPilotAsync("others");

        var port = Ports.FindFree();
        using var output = new OutputWatcher("Open http");
        string[] words = ["pilot", PathOf("features"), Table, "--out", Pilot, "--port", $"{port}", "--unconfined"];
        var running = CommandRunner.RunAsync([PilotVerb.Create()], words, output, output, output.Stop.Token);
        Assert.True(await Task.WhenAny(running, output.Seen.Task) != running, $"{output}");
        var person = await BrowserPerson.OpenAsync(browser, (await output.Seen.Task)["Open ".Length..]);
        await person.SeeAsync("paired on 40 patients");
        await person.InspectAsync("pilot-project");
        using (var model = await ZipFile.OpenReadAsync(await person.DownloadAsync("Download the model")))
            Assert.NotNull(model.GetEntry($"passport/{PassportFolder.Facts}"));

        await person.Page.GetByLabel("Report of external").ClickAsync();
        await person.SeeAsync("Over all 24 patients");
        await person.InspectAsync("pilot-cohort");
        await person.ClickAsync("Back to");
        await person.ClickAsync("pilot/studies/response-others");
        await person.ClickAsync("Open the report");
        await person.SeeAsync("On the 24 patients of the external cohort");
        await person.InspectAsync("pilot-further-report");

        Assert.Empty(await person.LeaveAsync());
        await output.Stop.CancelAsync();
        Assert.Equal(0, await running);
        Assert.Contains($"ssh -N -L {port}:127.0.0.1:{port} ", $"{output}");
    }
}
