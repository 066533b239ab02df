using Microsoft.Playwright;
using static Lamella.Consoles.Tests.BrowserPerson;

namespace Lamella.Consoles.Tests;

/// <summary>
/// The journey of a researcher who begins with a pilot and writes no YAML, with hospitals that have only slides and tables.
/// The encoder is DINOv2-S, or a tiny one to save time. Birch and Cedar train, and Alder and Elm only test. Birch later gains patients.
/// </summary>
[Trait("Tier", "long")]
public sealed partial class QuestionJourneyTests : Journey
{
    private const int LaterPatients = 30;

    private const string MistypedTitle = "Repsonse " + Markup;

    /// <summary>With 36 patients, noise hardly ever makes a hospital seem too small to train.</summary>
    private static readonly Dictionary<string, int> FirstPatients = new() { ["alder"] = 20, ["birch"] = 36, ["cedar"] = 36, ["elm"] = 20 };

    private readonly Dictionary<string, WebAddress> addresses = [];

    [Theory]
    [InlineData(false)]
    [InlineData(true, Explicit = true)]
    public async Task A_question_becomes_a_study_a_conclusion_about_tissue_and_an_update(bool hasRealEncoder)
    {
        var published = hasRealEncoder ? SharedData.Require("dinov2-small") : null;
        var options = new SyntheticOptions { PatientsPerSite = FirstPatients["birch"] + LaterPatients, SlideWidth = 512 };
        var hospitals = SyntheticConsortium.Write(PathOf("painted"), options with { HasFocalPattern = true });
        foreach (var hospital in hospitals)
            Export(hospital, FirstPatients[hospital.Id]);
        await RunPilotAsync(published ?? PublishedModel.Dinov2().Save(PathOf("tiny")));
        await FoundAsync();
        foreach (var hospital in hospitals)
            await AdmitAsync(hospital.Id);

        People["alder"] = await OpenConsoleAsync("alder");
        await StartWebAsync("site", "viewer", "birch");
        await StartWebAsync("site", "viewer", "elm");
        var encoder = await ShareEncoderAsync(published);

        // From here on, nobody uses a terminal.
        using var server = await StartMailAsync();
        await AskAsync();
        await SeeWhoIsToldAsync();
        await Task.WhenAll(hospitals.Select(hospital => hospital.Id == PilotHospital ? AnswerWithPilotAsync() : AnswerAsync(hospital)));
        await HearAsync(ResearcherAddress, "birch has answered");
        await DraftAsync();
        await CorrectTitleAsync();
        await Task.WhenAll(hospitals.Select(hospital => ApproveAsync(People[hospital.Id], Title)));
        await Operator.ClickAsync("Read the report");
        await Operator.SeeAsync("72 patients");
        await Operator.SeeAsync("External hospitals");
        await Operator.ClickAsync("Back to the study");
        await HearAsync(ResearcherAddress, "Your study has finished");
        RequireOnlyPilotFeatures();
        await OpenNewHeatmapAsync();
        await ReadSlideReportAsync();
        await ReviewTissueAsync();
        await UpdateAsync(hospitals.Single(hospital => hospital.Id == "birch"));
        await CompareAsync(encoder);
        await LeaveAsync();
    }

    private protected override Task<string[]> PlaceAsync(string program) =>
        Task.FromResult<string[]>(["--listen", $"{AddressOf(program).Listen}"]);

    private protected override async Task<BrowserPerson> OpenConsoleAsync(string site)
    {
        var link = DemoAccounts.Create(new ConsoleOptions(PathOf(site), AddressOf(site)), site, $"Staff of {site}",
            [.. SiteConsole.Kind.Everyone]);
        await StartWebAsync("site", "console", site);
        var person = await OpenAsync(Browser, $"{link}");
        await person.ClickAsync("Continue");
        return person;
    }

    private WebAddress AddressOf(string program) => addresses.GetValueOrDefault(program) ?? (addresses[program] = Terminal.ChooseAddress());

    private async Task OpenNewHeatmapAsync()
    {
        var later = SyntheticConsortium.Write(PathOf("later"), new SyntheticOptions { Seed = 2, PatientsPerSite = 3, SlideWidth = 512 })
            .Single(hospital => hospital.Id == "birch");
        Directory.Move(later.SlideFolder, PathOf("data", "birch", "new-slides"));
        File.Move(Path.Combine(later.Folder, MapReader.ReadOrThrow(Path.Combine(later.Folder, "map.yaml")).Tables[0].File),
            PathOf("data", "birch", "new.csv"));
        await Birch.SeeAsync("Read the report");
        await Birch.ClickAsync("Open the cases");
        await Birch.SeeAsync("which never saw them");
        await Birch.SeeAsync("Outcome:");
        await Assertions.Expect(Birch.Page.GetByText("was trained on this patient")).ToBeHiddenAsync();
        await Birch.ClickAsync("Console");
        await Birch.ClickAsync("Use a model");
        await Birch.ClickAsync(Title);
        await Birch.ChooseAsync("Folder of slides", "new-slides");
        await Birch.ChooseAsync("Table of patients", "new.csv");
        await Birch.ChooseAsync("Column with the slide's file", later.SlideColumn);
        await Birch.InspectAsync("prediction-form");
        foreach (var step in new[] { "Start the prediction", "Open the results", "Heatmap" })
            await Birch.ClickAsync(step);
        await Birch.Page.Locator("#views[aria-busy=false] figure:not(.missing) canvas.map").WaitForAsync();
    }

    private async Task ReadSlideReportAsync()
    {
        await Birch.ClickAsync("Console");
        await Birch.ClickAsync("Slides and jobs");
        await Birch.SeeAsync($"Used by: “{Title}”");
        await Birch.InspectAsync("stores");
        await Birch.ClickAsync("Slide report");
        await Birch.SeeAsync("Slide quality report");
        await Birch.InspectAsync("slide-report");
        await Birch.Page.GoBackAsync();
    }

    /// <summary>Puts the table and the slides of a hospital's first patients into its data folder.</summary>
    private void Export(SyntheticSite hospital, int patients)
    {
        // Latin-1 keeps the bytes of each hospital's own encoding.
        var rows = Encoding.Latin1.GetString(File.ReadAllBytes(hospital.ClinicalFile)).Split('\n').Take(1 + patients);
        var table = string.Join('\n', rows);
        var slides = Directory.CreateDirectory(PathOf("data", hospital.Id, "slides")).FullName;
        File.WriteAllBytes(PathOf("data", hospital.Id, "clinical.csv"), Encoding.Latin1.GetBytes(table));
        foreach (var slide in Directory.GetFiles(hospital.SlideFolder).Where(f => table.Contains(Path.GetFileNameWithoutExtension(f))))
            File.Move(slide, Path.Combine(slides, Path.GetFileName(slide)));
    }

    private async Task ApproveAsync(BrowserPerson steward, string title)
    {
        await steward.ClickAsync("Studies");
        await steward.Page.Locator("a[href^='/studies/']", new() { HasText = title }).First.ClickAsync();
        await steward.SeeAsync("Check with the same data");
        if (steward == Birch && title == Title)
            await steward.InspectAsync("reuse");
        await steward.ClickAsync("Check with the same data");
        await steward.ClickAsync("Approve and sign");
    }

    /// <param name="published">The folder of DINOv2-S; null for a tiny encoder.</param>
    /// <returns>The encoder's name.</returns>
    private async Task<string> ShareEncoderAsync(string? published)
    {
        if (published is not null)
        {
            await Terminal.ShareAsync(PathOf("registry"), published, PathOf("c"), "--like", "DINOv2-S");
            return "DINOv2-S";
        }

        await Terminal.ShareAsync(PathOf("registry"), PathOf("tiny"), PathOf("c"), "--license", Markup, "--send-weights");
        return "tiny";
    }

    private async Task AskAsync()
    {
        await Operator.ClickAsync("Ask");
        await ChoosePilotAsync();
        await Operator.TypeAsync("Title", MistypedTitle);
        await Operator.TypeAsync("Purpose", $"To predict response {Markup}");
        await ContinueAsync("What should be predicted?");
        await Operator.TypeAsync("Meaning", $"Response {Markup}");
        await ContinueAsync("Which clinical variables");
        await ContinueAsync("How should the slides be read?");
        await Operator.ClickAsync("Use a foundation model that the consortium does not have yet");
        await Operator.ClickAsync("Make H0-mini available");
        await Operator.InspectAsync("ask");
        await ContinueAsync("Check your question");
        await Operator.ClickAsync("Send the question");
        await Operator.SeeAsync("Waiting for the hospitals");
    }

    private async Task ContinueAsync(string heading)
    {
        await Operator.ClickAsync("Continue");
        await Operator.SeeAsync(heading);
    }

    private async Task CorrectTitleAsync()
    {
        await Operator.ClickAsync("Correct the proposal");
        await Operator.TypeAsync("Title", Title);
        await Operator.ClickAsync("Propose the new version");
        await Operator.SeeAsync("Version 2: 1 change");
    }

    private async Task AnswerAsync(SyntheticSite hospital)
    {
        var steward = People[hospital.Id];
        Task InspectAsync(string name) => steward == Birch ? steward.InspectAsync(name) : Task.CompletedTask;
        await steward.SeeAsync("Needs an answer");
        await InspectAsync("question-inbox");
        await steward.ClickAsync(MistypedTitle);
        await steward.ChooseAsync("Folder of slides", "slides");
        await steward.ChooseAsync("Column with the patient's id", hospital.PatientColumn);
        await steward.ChooseAsync("Column with the slide's file", hospital.SlideColumn);
        await steward.Page.GetByLabel("I accept the weights").CheckAsync();
        await InspectAsync("question");
        await steward.ClickAsync("Estimate the time");
        await steward.SeeAsync("on this computer");
        await InspectAsync("question-estimate");
        await steward.ClickAsync("Extract for this study");
        await steward.SeeAsync($"{FirstPatients[hospital.Id]} slides ready");
        await InspectAsync("question-extracted");
        await steward.ClickAsync("Match its columns");
        await steward.ChooseAsync("Patient", hospital.PatientColumn);
        var own = MapReader.ReadOrThrow(Path.Combine(hospital.Folder, "map.yaml"));
        foreach (var (variable, column) in own.Columns)
            await steward.ChooseAsync(variable, column);
        await steward.ClickAsync("Save and count");
        if (await steward.Page.GetByText("One more step").IsVisibleAsync())
        {
            foreach (var (variable, cell, code) in own.Codes.SelectMany(v => v.Value.Select(code => (v.Key, code.Key, code.Value))))
                await steward.Page.GetByLabel(cell, new() { Exact = true }).And(steward.Page.Locator($"[name$=' {variable}']"))
                    .SelectOptionAsync("=" + code);
            await steward.ClickAsync("Save and count");
        }

        await steward.SeeAsync($"{FirstPatients[hospital.Id]} eligible patients");
        await InspectAsync("question-counted");
        await steward.ClickAsync("Send noisy counts");
        await steward.SeeAsync("What left, with its noise");
    }

    private async Task DraftAsync()
    {
        await Operator.SeeAsync("4 of 4 have replied");
        await Operator.InspectAsync("answers");
        await Operator.ClickAsync("Draft the study");
        await Operator.InspectAsync("draft-slides-only");
        await Operator.PredictFromAsync("age", "ki67", "node");
        await Operator.SeeAsync("Training: alder, birch, cedar, elm.");
        await Operator.InspectAsync("draft-private");
        await Operator.ClickAsync("Choose the agreement");
        await Operator.ClickAsync("Change the choices");
        await Operator.InspectAsync("draft");
        await Operator.ChooseAsync("Network on the slides", "none: one regression only");
        await Operator.ChooseAsync("alder", DraftForm.Tests);
        await Operator.ChooseAsync("elm", DraftForm.Tests);
        await Assertions.Expect(Operator.Page.GetByText("Propose to the hospitals")).ToBeHiddenAsync();
        await Operator.ClickAsync("Apply the choices");
        await Operator.SeeAsync("Training: birch, cedar. External validation: alder, elm.");
        await Operator.SeeAsync("This server cannot train");
        await Operator.InspectAsync("draft-ready");
        await Operator.ClickAsync("Propose to the hospitals");
    }
}
