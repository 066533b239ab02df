using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>What the hospital's pages do only in a browser. Nothing is trained or extracted.</summary>
[Trait("Tier", "long")]
public sealed class HospitalBrowserTests : ConsoleTests
{
    [Fact]
    public async Task The_menu_and_the_forms_work_on_a_phone_and_have_no_barrier()
    {
        var options = new ConsoleOptions(Site.FullName, Terminal.ChooseAddress());
        var link = DemoAccounts.Create(options, "all", "Staff with all roles", [.. SiteConsole.Kind.Everyone]);
        var stewardLink = DemoAccounts.Create(options, "reader", "A data steward", ["steward"]);
        var console = await StartAsync(SiteConsole.Kind, _ => options);
        await MatchAsync(await console.EnterAsync("steward"));
        await PutQuestionAsync(QuestionTests.Question);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var person = await BrowserPerson.OpenAsync(browser, $"{link}");
        await person.ClickAsync("Continue");
        await person.InspectAsync("waiting");

        await OpenJobsByKeyboardAsync(person.Page);
        await ChooseColumnsAsync(person);
        await ChangePolicyAsync(person);
        await CountAsync(person);
        await ReadGraveRiskAsync(person);
        await AskForChangeAsync(person);

        Assert.Empty(await person.LeaveAsync());

        var steward = await BrowserPerson.OpenAsync(browser, $"{stewardLink}");
        await steward.ClickAsync("Continue");
        await steward.InspectAsync("steward-inbox");
        await steward.ClickAsync("Policy");
        await Assertions.Expect(steward.Page.GetByText("Save the choices")).ToBeHiddenAsync();
        await steward.InspectAsync("policy-read-only");
        Assert.Empty(await steward.LeaveAsync());
    }

    private static async Task OpenJobsByKeyboardAsync(IPage page)
    {
        await page.SetViewportSizeAsync(390, 800);
        Assert.InRange((await page.Locator("header").BoundingBoxAsync())!.Height, 40, 60);
        foreach (var key in "Tab Tab Tab Enter Escape Enter Tab Tab Tab Tab Enter".Split(' '))
            await page.Keyboard.PressAsync(key);
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync("Slides and jobs");
    }

    private async Task ChooseColumnsAsync(BrowserPerson person)
    {
        await File.WriteAllLinesAsync(PathOf("data", "scans.csv"), ["Schnitt,Fallnummer", "a.svs,F-001", "b.svs,F-002"]);
        await person.Page.ReloadAsync();
        await person.ChooseAsync("Table that links slides to patients", "scans.csv");
        await person.ChooseAsync("Column with the slide's file", "Schnitt");
        await Assertions.Expect(person.Page.Locator("[name=patient]")).ToHaveValueAsync("Fallnummer");
        await person.ClickAsync("Menu");
        await person.InspectAsync("columns-and-menu");
    }

    private async Task ChangePolicyAsync(BrowserPerson person)
    {
        var before = await File.ReadAllTextAsync(Site.Policy);
        await person.ClickAsync("Policy");
        await person.TypeAsync("Days until an ended study is deleted", BrowserPerson.Markup);
        await person.ClickAsync("Save the choices");
        await person.InspectAsync("policy");
        await person.TypeAsync("Days until an ended study is deleted", "90");
        await person.ClickAsync("Save the choices");
        await person.SeeAsync("The policy is saved");
        Assert.Equal($"{before.TrimEnd()}\nretention: 90", (await File.ReadAllTextAsync(Site.Policy)).TrimEnd());
    }

    private static async Task CountAsync(BrowserPerson person)
    {
        foreach (var step in new[] { "Studies", "Count and answer", "Match its columns" })
            await person.ClickAsync(step);
        await person.ChooseAsync("size", MapForm.NotRecorded);
        await person.InspectAsync("matched-before");
        await person.ClickAsync("Save and count");
        await Assertions.Expect(person.Page.GetByRole(AriaRole.Row, new() { Name = "Total 40" })).ToBeVisibleAsync();
        await person.InspectAsync("counts");
    }

    /// <summary>A wide network that learns from two patients at a time copies their values into its updates.</summary>
    private async Task ReadGraveRiskAsync(BrowserPerson person)
    {
        // With fewer numbers, the attack could not tell a patient's row from a chance match.
        var table = PathOf("data", "export.csv");
        var rows = await File.ReadAllLinesAsync(table);
        await File.WriteAllLinesAsync(table, rows.Select((row, i) => i == 0 ? $"{row};a;b" : $"{row};{i * i % 97};{i * i * i % 101}"));
        var wide = Protocol.Replace("small", "wide").Replace("Grade and response", "A wide network").Replace("logistic", "mlp, hidden: "
            + "[64]")
            .Replace("3, roundSteps: 2, batch: 16", "40, roundSteps: 1, batch: 2").Replace("[age, grade]", "[age, grade, a, b]")
            .Replace("dictionary:", "dictionary:\n  - {names: [a, b], type: number, typical: 50, spread: 30, knownAt: diagnosis}");
        await File.WriteAllTextAsync(PathOf("wide.yaml"), wide);
        await Terminal.DoAsync("study", "propose", PathOf("wide.yaml"), "--at", CoordinatorFolder, "--purpose", "a test", "--by", "test");
        await person.ClickAsync("Studies");
        await person.SeeAsync("A wide network");
        foreach (var step in new[] { "Read and decide", "Match its columns", "Save and check" })
            await person.ClickAsync(step);
        await person.SeeAsync("Your data fit");
        Assert.Matches("(?s)Grave risk.*A trial attack computed.*What is asked", await person.Page.InnerTextAsync("main"));

        // No viewer runs, and only a command starts one.
        await person.ClickAsync("Read the roster");
        await person.SeeAsync("lamella site viewer");
        await person.InspectAsync("terminal");
        await person.Page.GoBackAsync();
    }

    private async Task AskForChangeAsync(BrowserPerson person)
    {
        await person.ClickAsync("Ask for a change");
        await person.TypeAsync("What should change, and why", $"Please add differential privacy. {BrowserPerson.Markup}");
        await person.ClickAsync("Sign and send the request");
        await person.ClickAsync("Ask for a change");
        await person.InspectAsync("change-requested");

        var consortium = await StartAsync(CoordinatorConsole.Kind);
        await person.Page.GotoAsync($"{consortium.Links["researcher"]}");
        await person.ClickAsync("Continue");
        await person.ClickAsync("Read the request");
        await person.InspectAsync("change-request");
        await person.ClickAsync("Correct the proposal");
        await person.ClickAsync("Edit the protocol as YAML");
        await person.TypeAsync("Purpose", "a paper");
        await person.Page.Locator("form[action='/propose'] button").Last.ClickAsync();

        // A new purpose alone also brings a new short name.
        await person.SeeAsync("Version 2: 2 changes");
    }
}
