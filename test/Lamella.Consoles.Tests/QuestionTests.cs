using Lamella.Pathology;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>Of the hospital's 48 patients, four are younger than 40 and four have no age.</summary>
public sealed class QuestionTests : ConsoleTests
{
    internal const string Question = """
        study: first
        title: Grade and response
        question: Does the grade tell who responds?
        sites: [{id: north}]
        dictionary:
          - {name: age, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
          - {name: size, type: number, typical: 20, spread: 10, knownAt: diagnosis}
          - {name: response, type: code, codes: ["no", "yes"], knownAt: later}
        include: [{variable: age, min: 40}]
        task: {kind: binary, outcome: response, positive: "yes"}
        """;

    private const string Map = """
        tables: [{file: export.csv, patient: Fallnummer}]
        columns: {age: Alter, response: Ansprechen}
        codes: {response: {ja: "yes", nein: "no"}}
        missingIn: {age: [k.A.]}
        absent: [size]
        """;

    private double Spent => new PrivacyBudget(Site).GetSpent();

    [Fact]
    public async Task A_repeated_question_gets_the_stored_answer_also_after_a_withdrawal_and_a_new_count_is_booked()
    {
        await PutQuestionAsync(Question);
        await PutQuestionAsync(Question.Replace("first", "second"));
        await AddCohortAsync(Map);

        var exact = await AnswerAsync("first");
        await Terminal.DoAsync("site", "cohort", "exclude", Site.FullName, "all", "F-020", "--by", "test");
        Assert.Contains("stored answer", await AnswerAsync("second"));
        Assert.Contains("stored answer", await AnswerAsync("first"));

        Assert.Matches("(?s)Eligible +40 .*age not 40 or more: 8, no outcome: 0.*size +missing: 40", exact);
        Assert.Equal(await ReadAnswerAsync("first"), await ReadAnswerAsync("second"));
        Assert.Equal(QuestionCounts.Epsilon, Spent, 1e-9);
        Assert.Matches("(?s)Eligible +39 .*or more: 8, no outcome: 0", await AnswerAsync("first", "--again"));
        Assert.Equal(PrivacyAccountant.GetEpsilon(2 * QuestionCounts.Cost, PrivacySpec.Delta), Spent, 1e-9);
    }

    [Fact]
    public async Task A_stored_answer_keeps_its_date_and_is_not_offered_once_the_table_has_grown()
    {
        foreach (var name in new[] { "first", "second", "third" })
            await PutQuestionAsync(Question.Replace("first", name));
        await AddCohortAsync(Map);
        await AnswerAsync("first");
        await ReadAnswerAsync("first");
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await steward.SendAsync("/questions/second", "/questions/second/answer");
        await ReadAnswerAsync("second");
        var date = Assert.Single(Coordinator.State.Questions.Values.SelectMany(asked => asked.CountedAt.Values).Distinct());
        const string Page = "/questions/third";
        Assert.Contains($"same question on {DateTimeOffset.FromUnixTimeMilliseconds(date):d MMM yyyy}", await steward.ReadAsync(Page));
        var stored = await steward.ReadFormAsync(Page, $"{Page}/answer");

        await File.AppendAllLinesAsync(PathOf("data", "export.csv"), ["F-049;Name 49;50;1;ja;A"]);

        Assert.DoesNotContain("Send the stored answer", await steward.ReadAsync(Page));
        Assert.Contains("Count the patients again", (await steward.PostAsync($"{Page}/answer", stored)).Page);
        Assert.Contains("41 eligible patients", (await steward.SendAsync(Page, $"{Page}/count")).Page);
        Assert.Equal(QuestionCounts.Epsilon, Spent, 1e-9);
    }

    [Theory]
    [InlineData(", feasibility", "", "metrics: feasibility is not in the list")]
    [InlineData("names: [\"*\"]", "names: [other]", "approval.names")]
    [InlineData("agreement: Made-up agreement", "budget: 1", "beyond this hospital's privacy budget")]
    [InlineData("agreement: Made-up agreement", "epsilon: 1", "privacy.epsilon")]
    [Trait("Tier", "long")]
    public async Task What_the_policy_forbids_is_neither_sent_nor_booked_and_can_be_declined(string part, string replacement, string reason)
    {
        await PutQuestionAsync(Question);
        await AddCohortAsync(Map);
        await File.WriteAllTextAsync(Site.Policy, (await File.ReadAllTextAsync(Site.Policy)).Replace(part, replacement));

        Assert.Contains(reason, (await Assert.ThrowsAsync<InvalidOperationException>(() => AnswerAsync("first"))).Message);
        await AnswerAsync("first", "--decline", "Not allowed");

        Assert.Equal(("null", 0), (await ReadAnswerAsync("first"), Spent));
        Assert.Contains("declined: Not allowed", await Terminal.DoAsync("study", "answers", "first", "--at", CoordinatorFolder));
    }

    [Fact]
    public async Task Patients_without_a_slide_are_counted_apart_and_the_drafted_study_excludes_them()
    {
        var contract =
            new FeatureContract { EncoderSha256 = "e", MicronsPerPixel = 1, TileSize = 8, Preprocessing = "none", Dimension = 2 };
        foreach (var i in Enumerable.Range(1, 44))
            BagFile.Write(PathOf("data", "bags", $"F-{i:000}.h5"), new FeatureBag($"F-{i:000}", 1, new float[] { i % 5, i + 5 }, contract));
        await PutQuestionAsync(Question + "\nencoder: own");
        await AddCohortAsync(Map + "\nbags: bags");

        Assert.Matches("(?s)Eligible +37 .*no slide: 3", await AnswerAsync("first"));
        await ReadAnswerAsync("first");
        await Terminal.DoAsync("study", "new", "--answers", "first", "--at", CoordinatorFolder, "--out", PathOf("draft.yaml"),
            "--predictors", "age");

        Assert.All(ProtocolReader.ReadOrThrow(PathOf("draft.yaml")).EachModel(), model => Assert.Equal(37,
            CohortReader.Read(model, new SiteId("north"), new CohortStore(Site).Require("all").ToMap(), "/", 1).Patients.Count()));
    }

    [Fact]
    public async Task Slides_of_another_contract_are_refused_and_an_encoder_in_words_gets_a_warning_at_each_step()
    {
        var contract = StudyExtraction.BuiltIn.WithBudget(TileBudget.Earlier).ToFeatureContract();
        foreach (var i in Enumerable.Range(1, 48))
        {
            float[] features = [.. Enumerable.Range(i, contract.Dimension).Select(value => MathF.Sin(value * i))];
            BagFile.Write(PathOf("data", "bags", $"F-{i:000}.h5"), new FeatureBag($"F-{i:000}", 1, features, contract));
        }

        await PutQuestionAsync(Question + "\nencoder: Virchow 2");
        await PutQuestionAsync(Question.Replace("first", "second") + "\nencoder: built-in\nbudget: overnight");
        await AddCohortAsync(Map + "\nbags: bags");

        var refusal = (await Assert.ThrowsAsync<InvalidOperationException>(() => AnswerAsync("second"))).Message;
        Assert.Contains("up to 10000 random tiles a slide instead of up to 1000 evenly spread", refusal);
        Assert.Contains($"--contract {Assert.Single(Directory.GetFiles(Site.Stores))}", refusal);
        Assert.Equal(0, Spent);
        Assert.Contains("'Virchow 2', but these slides were extracted with the built-in encoder", await AnswerAsync("first"));
        await ReadAnswerAsync("first");
        Assert.Contains("asks for Virchow2, but", await Terminal.DoAsync("study", "answers", "first", "--at", CoordinatorFolder));
        Assert.Contains("asks for Virchow2, but",
            await Terminal.DoAsync("study", "new", "--answers", "first", "--at", CoordinatorFolder, "--out", PathOf("draft.yaml")));
        Assert.Equal("built-in", ProtocolReader.ReadOrThrow(PathOf("draft.yaml")).Inputs.Bags!.Extraction?.Encoder);
    }

    [Fact]
    public async Task The_form_settles_another_unit_and_two_stewards_sign_one_answer()
    {
        await File.WriteAllTextAsync(Site.Policy, (await File.ReadAllTextAsync(Site.Policy)).Replace("{names:", "{persons: 2, names:"));
        await PutQuestionAsync(Question.Replace("years, typical: 60, spread: 12", "months, typical: 720, spread: 144"));
        var console = await StartAsync(SiteConsole.Kind, null, ("second", "steward"));
        var (first, second, page) = (await console.EnterAsync("steward"), await console.EnterAsync("second"), "/questions/first");
        (string, string)[] form = [("patient", "Fallnummer"), ("column age", "Alter"), ("code 0 2 age", "?"),
            ("column size", MapForm.NotRecorded), ("column response", "Ansprechen"),
                ("code 0 4 response", "=yes"), ("code 1 4 response", "=no")];

        Assert.Contains("Multiply by 12", (await first.SendAsync($"{page}/map?table=export.csv", $"{page}/map", form)).Page);
        Assert.Contains("44 eligible patients",
            (await first.SendAsync($"{page}/map?table=export.csv", $"{page}/map", [.. form, ("unit 2 age", "12/1")])).Page);
        Assert.Contains("requires a second person", (await first.SendAsync(page, $"{page}/answer")).Page);
        Assert.Equal(0, Spent);
        Assert.Contains("Test steward; Test second", (await second.SendAsync(page, $"{page}/answer")).Page);
        Assert.Equal(QuestionCounts.Epsilon, Spent, 1e-9);
    }

    [Fact]
    public async Task The_form_sends_each_example_as_it_is_and_names_the_variable_of_a_mistake()
    {
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        Task<string> SendAsync(Dictionary<string, string> form) => researcher.AskAsync("/ask", form);

        Assert.Contains("sites:\n  - {id: north, role: train}\ndictionary",
            await Terminal.DoAsync("study", "question", "survival", "--at", CoordinatorFolder));
        foreach (var example in QuestionFile.Examples)
        {
            Assert.Contains("The question is sent", await SendAsync(QuestionForm.Fill(example)));
            Assert.True(Coordinator.State.Questions.Values.Single(q => q.Question.Study == example.Study).Question.CountsSameAs(example));
        }

        var refused = await SendAsync(new(QuestionForm.Fill(QuestionFile.Examples[0])) { ["v3-only"] = "positve" });
        Assert.Contains("node: 'positve' is not a code", refused);
        Assert.Contains("value=\"positve\"", refused);
        Assert.Contains("value=\"Grade and response\"", await researcher.ReadAsync("/ask?copy=small"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task The_console_rehearses_a_draft_with_its_choices()
    {
        await PutQuestionAsync(Question);
        await AddCohortAsync(Map);
        await AnswerAsync("first");
        await ReadAnswerAsync("first");
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");

        await researcher.SendAsync("/questions/first/draft?study=chosen-name&predictor=age", "/questions/first/rehearsals");

        var report = await researcher.ReadAsync("/questions/first/rehearsal/report");
        Assert.Contains("This is a rehearsal on made-up patients", report);
        Assert.Contains("chosen-name", report.Replace("study=chosen-name", ""));
        Assert.Contains("The rehearsal has finished", await researcher.ReadAsync("/questions/first/rehearsal"));
    }

    [Fact]
    public async Task A_request_for_a_change_leads_to_the_draft_with_the_choices_of_the_study()
    {
        await PutQuestionAsync(Question);
        await AddCohortAsync(Map);
        await AnswerAsync("first");
        await ReadAnswerAsync("first");
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        await researcher.SendAsync("/questions/first/draft?study=chosen&predictor=age&adjust=", "/questions/first/proposal");
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 2);
        await Terminal.DoAsync("site", "request-change", Site.FullName, "chosen", "--by", "Steward", "--reason", "Add noise.");
        await Eventually.HoldsAsync(async () => (await researcher.ReadAsync("/studies/chosen")).Contains("Add noise."));

        var link = (await researcher.ReadAsync("/studies/chosen/correction")).Split("\">Change hospitals")[0].Split('"')[^1];
        var form = await researcher.ReadFormAsync(link, link.Split("/draft")[0] + "/proposal");

        var copy = Protocols.ProtocolReader.Read(form["protocol"]).Protocol!;
        var original = Coordinator.State.Studies.Values.Single(study => study.Protocol.Study == "chosen").Protocol;
        Assert.Equal(ProtocolEncoding.EncodeText(original), ProtocolEncoding.EncodeText(copy));
    }

    [Fact]
    public async Task A_draft_offers_both_protections_and_a_hospital_can_approve_the_guarantee()
    {
        const string Draft = "/questions/first/draft?study=chosen&predictor=age", Proposal = "/questions/first/proposal";
        await PutQuestionAsync(Question);
        await AddCohortAsync(Map);
        await AnswerAsync("first");
        await ReadAnswerAsync("first");
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");

        var usual = await researcher.ReadAsync($"{Draft}&epsilon=3&protection=agreement");
        Assert.Contains("Choose differential privacy", usual);
        Assert.Contains("are few for differential privacy", usual);
        await researcher.SendAsync(Draft, Proposal);
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 2);

        var check = await Terminal.DoAsync("site", "check", Site.FullName, "chosen", "--cohort", "all");
        var review = await Terminal.DoAsync("site", "review", Site.FullName, "chosen", "--cohort", "all", "--out", PathOf("dossier"));
        var summary = await Terminal.DoAsync("site", "approve", Site.FullName, "chosen", "--cohort", "all", "--by", "test",
            "--role", "steward", "--yes", "--dossier", review.Split('\n')[0]);
        Assert.Contains("policy: allows this study", check);
        Assert.Contains("The study has epsilon 8", summary);
        Assert.All(["are few for differential privacy", "The consortium's agreement", "adds all the noise itself"],
            words => Assert.Contains(words, summary));
        Assert.DoesNotMatch("fit on others|trial split|cross-validation|exact", check + summary);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task The_approval_page_predicts_exact_totals()
    {
        await PutQuestionAsync(Question);
        await AddCohortAsync(Map);
        await AnswerAsync("first");
        await ReadAnswerAsync("first");
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        await researcher.SendAsync("/questions/first/draft?study=chosen&predictor=age&chosen=agreement", "/questions/first/proposal");
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count == 2);
        var chosen = Coordinator.State.Studies.Values.Single(study => study.Protocol.Study == "chosen");
        var options = new ConsoleOptions(Site.FullName, Terminal.ChooseAddress());
        var link = DemoAccounts.Create(options, "reader", "A data steward", ["steward"]);
        await StartAsync(SiteConsole.Kind, _ => options);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var steward = await BrowserPerson.OpenAsync(browser, $"{link}");
        await steward.ClickAsync("Continue");

        await steward.Page.GotoAsync($"{new Uri(new Uri(steward.Page.Url), $"/studies/{Readable.Hash(chosen.Study)}")}");
        await steward.ClickAsync("Check with the same data");
        await steward.SeeAsync("The counts in the totals are exact");
        await steward.InspectAsync("totals-forecast");
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task One_button_changes_the_protection_in_a_browser()
    {
        await PutQuestionAsync(Question);
        await AddCohortAsync(Map);
        await AnswerAsync("first");
        await ReadAnswerAsync("first");
        var options = new ConsoleOptions(CoordinatorFolder, Terminal.ChooseAddress());
        var link = DemoAccounts.Create(options, "all", "Staff with all roles", [.. CoordinatorConsole.Kind.Everyone]);
        await StartAsync(CoordinatorConsole.Kind, _ => options);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var person = await BrowserPerson.OpenAsync(browser, $"{link}");
        await person.ClickAsync("Continue");
        await person.Page.GotoAsync($"{new Uri(new Uri(person.Page.Url), "/questions/first/draft")}");
        await person.PredictFromAsync("age", "size");

        await person.SeeAsync("is tested without her own outcome");
        await person.InspectAsync("draft-guarantee");
        await person.ClickAsync("Choose the agreement");
        await person.SeeAsync("Cross-validation in 5 folds");
        await person.ClickAsync("Change the choices");
        await person.ClickAsync("Apply the choices");
        await person.SeeAsync("Cross-validation in 5 folds");
        await person.ClickAsync("Choose differential privacy");
        await person.SeeAsync("is tested without her own outcome");

        Assert.Empty(await person.LeaveAsync());
    }

    private async Task AddCohortAsync(string map)
    {
        await File.WriteAllTextAsync(PathOf("data", "map.yaml"), map);
        await Terminal.DoAsync("site", "cohort", "add", Site.FullName, "all", "--map", PathOf("data", "map.yaml"));
    }

    private Task<string> AnswerAsync(string question, params string[] more) =>
        Terminal.DoAsync(["site", "answer", Site.FullName, question, "--cohort", "all", "--by", "test", "--yes", .. more]);

    private async Task<string> ReadAnswerAsync(string question)
    {
        ImmutableArray<QuestionAnswered> Read() => QuestionState.Find([.. Coordinator.State.Questions.Values], question).Answers;
        await Eventually.HoldsAsync(() => !Read().IsEmpty);
        return ProtocolEncoding.EncodeText(Assert.Single(Read()).Counts);
    }
}
