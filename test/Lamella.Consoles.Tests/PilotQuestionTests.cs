using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>A pilot's table has planted values, which must reach neither the coordinator nor its console.</summary>
public sealed class PilotQuestionTests : ConsoleTests
{
    private const string Planted = @"\b7[0-9]{3}\b|Quokka|Numbat|n/a|weightDecay|clinicalPenalty|folds|cuts|site-1|rows";

    private string Pilot => PathOf("data", "pilot");

    private string PilotProtocol => Path.Combine(Pilot, "study.yaml");

    private StudyQuestion Asked => Assert.Single(Coordinator.State.Questions.Values).Question;

    [Theory]
    [InlineData("--outcome response")]
    [InlineData("--outcome subtype")]
    [InlineData("--outcome marker")]
    [InlineData("--time os_days --event died")]
    public async Task Other_patients_give_the_same_question(string task)
    {
        var first = await DraftAsync(task);
        Assert.Matches(@"(?s)typical: 7[0-9]{3}\b.*Quokka", await File.ReadAllTextAsync(PilotProtocol));

        Assert.DoesNotMatch(Planted, first);
        Assert.Equal(first, await DraftAsync(task, patients: 150, level: 300, subtype: "Wombat", stage: "IV"));
    }

    [Fact]
    public async Task The_commands_ask_without_the_tables_values_and_answer_with_its_matches()
    {
        await DraftAsync("--outcome response");
        var printed = await Terminal.DoAsync("study", "question", PilotProtocol);
        Assert.DoesNotMatch(Planted, printed);
        Assert.Contains("Left out, because the pilot's values come from your table: marker, subtype.", printed);

        await AskAsync("--declare", "marker=5000,2000");
        Assert.DoesNotMatch(Planted, Asked.Encode());
        Assert.Equal(["age", "marker", "stage"], Asked.Inputs);
        Assert.Equal(["I", "II", "III", "IV"], Asked.Find("stage").Codes);

        await WaitForQuestionAsync();
        var answered = await Terminal.DoAsync("site", "answer", Site.FullName, "response", "--pilot", Pilot, "--by", "Steward", "--yes");
        Assert.Matches(@"(?si)eligible\D*90\b.*signed and sent", answered);
    }

    [Theory]
    [InlineData("age=50,10", "subtype=CODE,CODE")]
    [InlineData("marker=5", "marker=TYPICAL,SPREAD")]
    [InlineData("size=1,2", "with one of: age")]
    public async Task An_undeclared_outcome_or_an_invalid_declaration_sends_nothing(string declaration, string remedy)
    {
        await DraftAsync("--outcome subtype");

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => AskAsync("--declare", declaration));

        Assert.Contains(remedy, refusal.Message);
        Assert.Empty(Coordinator.State.Questions);
    }

    [Fact]
    public async Task The_browser_keeps_the_protocol_and_the_steward_counts_with_the_pilot()
    {
        var file = Path.Combine(Pilot, PilotQuestion.FileName);
        await File.WriteAllTextAsync(file, await DraftAsync("--time os_days --event died", level: 700));
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var researcher = await BrowserPerson.OpenAsync(browser, $"{(await StartAsync(CoordinatorConsole.Kind)).Links["researcher"]}");
        var sent = new ConcurrentQueue<string>();
        researcher.Page.Request += (_, request) => sent.Enqueue(request.PostData ?? "");
        foreach (var step in new[] { "Continue", "Ask", "Start from your pilot" })
            await researcher.ClickAsync(step);

        await researcher.Page.SetInputFilesAsync("#pilot-file", PilotProtocol);
        await Eventually.HoldsAsync(() => researcher.Page.EvalOnSelectorAsync<bool>("#pilot-file", "file => file.validity.customError"));
        await researcher.ClickAsync("Fill in the form");
        await researcher.InspectAsync("ask-pilot");
        await ChooseAsync(researcher, file);
        await researcher.SeeAsync("complete these from general knowledge: marker, subtype.");
        Assert.Single(sent, body => body.Contains("os_days"));
        Assert.DoesNotContain(sent, body => body.Contains("Quokka"));
        Assert.Empty(await researcher.LeaveAsync());

        await AskAsync();
        await WaitForQuestionAsync();
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        const string Page = "/questions/os_days";
        Assert.Contains("has no '../north'", (await steward.SendAsync(Page, $"{Page}/pilot", ("pilot", "../north"))).Page);
        Assert.Contains("90 eligible patients", (await steward.SendAsync(Page, $"{Page}/pilot", ("pilot", "pilot"))).Page);
    }

    /// <summary>Fills the form for a question from a pilot's file.</summary>
    internal static async Task ChooseAsync(BrowserPerson researcher, string file)
    {
        await researcher.Page.SetInputFilesAsync("#pilot-file", file);
        await Assertions.Expect(researcher.Page.Locator("[name=pilot]")).Not.ToHaveValueAsync("");
        await researcher.ClickAsync("Fill in the form");
    }

    private Task<string> AskAsync(params string[] more) =>
        Terminal.DoAsync(["study", "ask", PilotProtocol, "--at", CoordinatorFolder, "--purpose", "a test", "--by", "test", .. more]);

    private Task<TimeSpan> WaitForQuestionAsync() =>
        Eventually.HoldsAsync(async () => (await Terminal.DoAsync("site", "questions", Site.FullName)).Contains("needs an answer"));

    /// <returns>The text of the pilot's question.</returns>
    private async Task<string> DraftAsync(string task, int patients = 90, int level = 7300, string subtype = "Quokka", string stage = "III")
    {
        string[] subtypes = [subtype, "Numbat", "Bilby"];
        List<string> rows = ["patient,age,marker,subtype,stage,response,os_days,died"];
        for (var i = 0; i < patients; i++)
        {
            var marker = i switch { 4 => "n/a", 5 => "haemolysed", _ => $"{level + (i * 37 % 41)}.5" };
            var response = i * 5 % 7 > 3 ? "yes" : "no";
            var status = i * 3 % 11 > 4 ? "dead" : "alive";
            var days = level + (i * 53 % 97);
            rows.Add($"P{i:000},{40 + (i * 13 % 37)},{marker},{subtypes[i % 3]},{(i % 4 < 2 ? "II" : stage)},{response},{days},{status}");
        }

        var table = PathOf("data", "cases.csv");
        await File.WriteAllLinesAsync(table, rows);
        await Terminal.DoAsync(["study", "new", "--table", table, "--out", PilotProtocol, "--force", .. task.Split(' ')]);
        return PilotQuestion.Write(PilotQuestion.Find(await File.ReadAllTextAsync(PilotProtocol), "the pilot")!);
    }
}
