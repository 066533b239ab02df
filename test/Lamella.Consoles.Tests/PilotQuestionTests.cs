using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>A pilot's table has planted values, which must reach neither the coordinator nor its console.</summary>
public sealed class PilotQuestionTests : ConsoleTests
{
    private const string Planted = @"\b7[0-9]{3}\b|Quokka|Numbat|n/a|weightDecay|clinicalPenalty|folds|site-1|rows";

    private static readonly string[] Declared = ["--declare", "marker=5000,2000", "--declare", "subtype=Quokka,Numbat,Bilby"];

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

        // A larger pilot can adjust for more variables, and the question has their names.
        var second = await DraftAsync(task, patients: 150, level: 300, subtype: "Wombat", stage: "IV");
        Assert.Equal(WithoutAnalyses(first), WithoutAnalyses(second));
        Assert.DoesNotMatch("thresholds|times|mergeCodes", first + second);

        static string WithoutAnalyses(string text) => (PilotQuestion.Read(text) with { Analyses = null }).Encode();
    }

    [Fact]
    public async Task The_commands_ask_without_the_tables_values_and_answer_with_its_matches()
    {
        await DraftAsync("--outcome response");
        var printed = await Terminal.DoAsync("study", "question", PilotProtocol);
        Assert.DoesNotMatch(Planted, printed);
        Assert.Contains("Left out, because the pilot's values come from your table: marker, subtype.", printed);

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => AskAsync("--declare", "marker=5000,2000"));
        Assert.Matches("(?s)subtype come from your table.*Nothing was sent.*study question .* > question.yaml", refusal.Message);

        var shorter = await Terminal.DoAsync(
            "study", "question", PilotProtocol, "--at", CoordinatorFolder, "--declare", "marker=5000,2000");
        await PutQuestionAsync(shorter[shorter.IndexOf("study: ", StringComparison.Ordinal)..]);
        Assert.DoesNotMatch(Planted, Asked.Encode());
        Assert.Equal(["age", "marker", "stage"], Asked.Inputs);
        Assert.Equal(["I", "II", "III", "IV"], Asked.Find("stage").Codes);

        var answered = await Terminal.DoAsync("site", "answer", Site.FullName, "response", "--pilot", Pilot, "--by", "Steward", "--yes");
        Assert.Matches(@"(?si)eligible\D*90\b.*signed and sent", answered);
    }

    [Fact]
    public async Task A_hospital_learns_which_value_differs_from_the_pilots_features_before_it_answers()
    {
        await DraftWithFeaturesAsync();
        await AskAsync(Declared);
        await WaitForQuestionAsync();
        Assert.Equal("uni2", Asked.Encoder);

        const string Map = "tables: [{file: cases.csv, patient: patient}]\nmissing: [n/a, haemolysed]\nbags: features\n";
        var own = MapWriter.Declare(Asked.Contract! with { TileSize = 256 });
        var other = await Assert.ThrowsAsync<InvalidOperationException>(() => AnswerAsync(Map + own));
        var silent = await Assert.ThrowsAsync<InvalidOperationException>(() => AnswerAsync(Map));
        WriteFeatures("wide", dimension: 6);
        var wide = await Assert.ThrowsAsync<InvalidOperationException>(() => AnswerAsync(Map.Replace("features", "wide")));
        Assert.Contains("They have tiles of 256 px instead of tiles of unknown size.", other.Message);
        Assert.Contains("another dimension: 6 instead of 4", wide.Message);
        Assert.DoesNotContain("declaredContract", wide.Message);
        Assert.Empty(Assert.Single(Coordinator.State.Questions.Values).Answers);

        var remedy = silent.Message.Split('\n').Single(line => line.StartsWith("declaredContract:", StringComparison.Ordinal));
        Assert.Contains("signed and sent", await AnswerAsync(Map + remedy));
        await Eventually.HoldsAsync(() => Coordinator.State.Questions.Values.Single().CountAnswered() == 1);
        await Terminal.DoAsync("study", "new", "--answers", "response", "--at", CoordinatorFolder, "--out", PathOf("draft.yaml"));
        Assert.Equal(Asked.DeclaredContract, ProtocolReader.ReadOrThrow(PathOf("draft.yaml")).Inputs.Bags!.DeclaredContract);
    }

    [Fact]
    public async Task The_form_keeps_the_features_and_analyses_of_the_question_that_it_copies()
    {
        await DraftWithFeaturesAsync();
        await AskAsync(Declared);
        var first = Asked;
        var form = QuestionForm.Fill(first with { Study = "second" });
        form["encoder"] = SlidesChoice.Copied;

        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        await researcher.AskAsync($"/ask?{SlidesChoice.CopyField}={first.Study}", form);

        var second = Coordinator.State.Questions.Values.Single(asked => asked.Question.Study == "second").Question;
        Assert.Equal(first.DeclaredContract, second.DeclaredContract);
        Assert.NotEmpty(first.Analyses!.ListVariables());
        Assert.Equal(ProtocolEncoding.EncodeText(first.Analyses), ProtocolEncoding.EncodeText(second.Analyses));
    }

    [Fact]
    public async Task An_answer_to_a_question_in_words_tells_what_its_map_declares()
    {
        await DraftWithFeaturesAsync();
        var printed = await Terminal.DoAsync(["study", "question", PilotProtocol, "--at", CoordinatorFolder, .. Declared]);
        var question = QuestionFile.Parse(printed[printed.IndexOf("study: ", StringComparison.Ordinal)..], "the question");
        await PutQuestionAsync(QuestionFile.Write(question with { DeclaredContract = null }));

        var answered = await Terminal.DoAsync("site", "answer", Site.FullName, "response", "--pilot", Pilot, "--by", "Steward", "--yes");

        Assert.Contains("Declared encoder: uni2", answered);
        await Eventually.HoldsAsync(() => Coordinator.State.Questions.Values.Single().CountAnswered() == 1);
        Assert.Equal(question.DeclaredContract, Coordinator.State.Questions.Values.Single().Answers[0].Counts!.Slides!.Declared);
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
        await researcher.SeeAsync("The question also gets its analyses");
        Assert.Single(sent, body => body.Contains("os_days"));
        Assert.DoesNotContain(sent, body => body.Contains("Quokka"));
        Assert.Empty(await researcher.LeaveAsync());

        await AskAsync("--declare", "marker=700,50", "--declare", "subtype=Quokka,Numbat,Bilby");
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

    private async Task<string> AnswerAsync(string map)
    {
        await File.WriteAllTextAsync(PathOf("data", "map.yaml"), map);
        await Terminal.DoAsync("site", "cohort", "add", Site.FullName, "all", "--map", PathOf("data", "map.yaml"));
        return await Terminal.DoAsync("site", "answer", Site.FullName, "response", "--cohort", "all", "--by", "Steward", "--yes");
    }

    private Task<string> DraftWithFeaturesAsync() =>
        DraftAsync($"--outcome response --bags {WriteFeatures("features", dimension: 4)} --encoder uni2");

    /// <summary>Writes a NumPy file with one row for each patient. Such files name no encoder.</summary>
    private string WriteFeatures(string name, int dimension)
    {
        var folder = Directory.CreateDirectory(PathOf("data", name)).FullName;
        var header = $"{{'descr': '<f4', 'fortran_order': False, 'shape': (1, {dimension}), }}".PadRight(117) + "\n";
        for (var i = 0; i < 90; i++)
        {
            using var file = new BinaryWriter(File.Create(Path.Combine(folder, $"P{i:000}.npy")));
            file.Write([0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0]);
            file.Write(header.ToCharArray());
            for (var feature = 0; feature < dimension; feature++)
                file.Write(MathF.Sin((i + 1) * (feature + 1.5f)));
        }

        return folder;
    }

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
        string[] known = ["age", "marker", "subtype", "stage"];
        string[] options = [.. task.Split(' '), "--predictors", .. known.Except(task.Split(' '))];
        await Terminal.DoAsync(["study", "new", "--table", table, "--out", PilotProtocol, "--force", .. options]);
        return PilotQuestion.Write(PilotQuestion.Find(await File.ReadAllTextAsync(PilotProtocol), PilotProtocol, _ => { })!);
    }
}
