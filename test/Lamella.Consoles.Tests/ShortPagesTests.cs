using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>A question from the empty form to a corrected proposal, at a hospital whose table has no column for the specimen.</summary>
[Trait("Tier", "long")]
public sealed class ShortPagesTests : ConsoleTests
{
    private const string Title = "Response in biopsies";

    /// <summary>The number of controls that a step may show at first.</summary>
    private const int MaxControls = 10;

    [Fact]
    public async Task Nobody_needs_a_terminal_or_YAML()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var researcher = await BrowserPerson.OpenAsync(browser, $"{(await StartAsync(CoordinatorConsole.Kind)).Links["researcher"]}");
        var steward = await BrowserPerson.OpenAsync(browser, $"{(await StartAsync(SiteConsole.Kind)).Links["steward"]}");
        await researcher.ClickAsync("Continue");
        await steward.ClickAsync("Continue");

        await AskAsync(researcher);
        await AnswerAsync(steward);
        await researcher.ClickAsync("Draft the study");
        await Assertions.Expect(researcher.Page.Locator("[name=predictor]:checked")).ToHaveCountAsync(0);
        await researcher.InspectAsync("draft-predictors");
        await researcher.PredictFromAsync("grade");
        await ClickAsync(researcher, "Propose to the hospitals", "Correct the proposal");
        await researcher.InspectAsync("correction");
        await ClickAsync(researcher, "Change hospitals", "Change the choices");
        await researcher.TypeAsync("Title", "Remission in biopsies");
        await ClickAsync(researcher, "Apply the choices", "Propose to the hospitals");
        await researcher.SeeAsync("Version 2: 1 change");

        await ClickAsync(steward, "Studies", "Remission in biopsies", "Check with the same data");
        await steward.SeeAsync("Approve and sign");
        await steward.InspectAsync("version");
        await steward.ClickAsync("What left");
        await steward.SeeAsync("The answer to a question");
        await steward.InspectAsync("egress-totals");
        Assert.Empty((await steward.LeaveAsync()).Concat(await researcher.LeaveAsync()));
    }

    private static async Task ClickAsync(BrowserPerson person, params string[] steps)
    {
        foreach (var step in steps)
            await person.ClickAsync(step);
    }

    private static async Task EnterAsync(BrowserPerson researcher, string step, params (string Label, string Text)[] fields)
    {
        Assert.InRange(await researcher.Page.Locator("main :is(input, select, textarea, button):visible").CountAsync(), 1, MaxControls);
        foreach (var (label, text) in fields)
            await researcher.TypeAsync(label, text);
        await researcher.InspectAsync($"ask-{step}");
        await researcher.ClickAsync("Continue");
    }

    private static async Task AskAsync(BrowserPerson researcher)
    {
        const string Categories = "Categories, with commas between them";

        await researcher.ClickAsync("Ask");
        await EnterAsync(researcher, "study", ("Title", Title), ("Research question", "Who will respond?"), ("Purpose", "A paper"));
        await EnterAsync(researcher, "outcome", ("Name of the outcome", "response"), (Categories, "no, yes"),
            ("Category to predict", "yes"));
        await researcher.ClickAsync("Add a variable");
        await EnterAsync(researcher, "variable", ("Name", "specimen"), (Categories, "biopsy, resection"),
            ("Include only patients with", "biopsy"));
        await Assertions.Expect(researcher.Page.GetByRole(AriaRole.Radio, new() { Name = "Built-in" })).ToBeCheckedAsync();
        await EnterAsync(researcher, "slides");

        await ClickAsync(researcher, "Change the variables", "Add a variable");
        await EnterAsync(researcher, "variables", ("Name", "grade"), (Categories, "G1, G2"));
        await researcher.ClickAsync("Change the slides");
        await researcher.Page.GetByRole(AriaRole.Radio, new() { Name = "No slides" }).CheckAsync();

        // Another step would discard this choice, so the page asks first. The test's browser answers no.
        await researcher.ClickAsync("Outcome");
        await Assertions.Expect(researcher.Page.GetByRole(AriaRole.Radio, new() { Name = "No slides" })).ToBeCheckedAsync();
        await researcher.ClickAsync("Continue");
        await researcher.InspectAsync("ask-check");
        await researcher.ClickAsync("Send the question");
    }

    private async Task AnswerAsync(BrowserPerson steward)
    {
        var rows = Enumerable.Range(1, 200).Select(i => $"P{i:000},G{1 + (i % 2)},{(i % 5 < 2 ? "yes" : "no")}");
        await File.WriteAllLinesAsync(PathOf("corrected.csv"), rows.Prepend("patient,grade,response"));
        await ClickAsync(steward, Title, "Upload a corrected table");
        await steward.Page.Locator("[type=file]").SetInputFilesAsync(PathOf("study.yaml"));
        await steward.ClickAsync("Upload and match");
        await steward.SeeAsync("is no table");
        await steward.InspectAsync("question-upload");
        await steward.Page.Locator("[type=file]").SetInputFilesAsync(PathOf("corrected.csv"));
        await steward.ClickAsync("Upload and match");
        await steward.ChooseAsync("specimen", "(all are “biopsy”)");
        await steward.InspectAsync("match-all");
        await steward.ClickAsync("Save and count");
        await steward.SeeAsync("200 eligible patients");
        await steward.ClickAsync("Send noisy counts");
    }
}
