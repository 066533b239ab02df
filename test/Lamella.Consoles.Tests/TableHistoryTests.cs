using System.Text.RegularExpressions;

namespace Lamella.Consoles.Tests;

public sealed class TableHistoryTests : ConsoleTests
{
    private const string Question = """
        study: second
        title: Grade and response
        question: Does the grade tell who responds?
        sites: [{id: north}]
        dictionary:
          - {name: age, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
          - {name: grade, type: code, codes: [G1, G2, G3], knownAt: diagnosis}
          - {name: response, type: code, codes: ["no", "yes"], knownAt: later}
        task: {kind: binary, outcome: response, positive: "yes"}
        """;

    private const string Filter = "where: {Gruppe: [A, B]}", Form = "/questions/second/map?table=export.csv";

    [Fact]
    public async Task Every_form_starts_from_what_was_matched_also_after_a_restart_and_when_the_table_has_grown()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward, ("more", Filter), ("unit 2 age", "1.01/1"));
        await StopSiteAsync();
        await StartSiteAsync();
        await PutQuestionAsync(Question);
        await PutQuestionAsync(Question.Replace("second", "months").Replace("years", "months"));

        // The new grade is sorted before the known ones.
        await File.AppendAllLinesAsync(PathOf("data", "export.csv"), ["F-049;Name 49;50,5;0;ja;A"]);
        File.Copy(PathOf("data", "export.csv"), PathOf("data", "later.csv"));
        var page = await steward.ReadAsync(Form);
        var chosen = ReadChoices(page);

        Assert.Equal("Fallnummer Alter 1.01/1 ? Grad  =G1 =G2 =G3 Ansprechen =yes =no", string.Join(' ', chosen.Values));
        Assert.Contains(Filter, page);
        Assert.Equal(chosen, ReadChoices(await steward.ReadAsync(Form.Replace("export", "later"))));
        Assert.Equal("", ReadChoices(await steward.ReadAsync(Form.Replace("second", "months")))["column age"]);
        Assert.Equal("export.csv", ReadChoices(await steward.ReadAsync("/questions/second"))["table"]);
        chosen["code 0 3 grade"] = "?";
        chosen["patient"] = "Name";
        var (_, counted) = await steward.SendAsync(Form, "/questions/second/map", [.. chosen.Select(field => (field.Key, field.Value))]);
        Assert.Contains("49 eligible patients", counted);
        Assert.Equal("Name", ReadChoices(await steward.ReadAsync("/jobs"))["patient"]);
    }

    [Fact]
    public async Task The_lists_have_the_names_of_columns_as_text_and_no_cell()
    {
        var pathologist = await (await StartAsync(SiteConsole.Kind)).EnterAsync("pathologist");
        await File.WriteAllLinesAsync(PathOf("data", "new.csv"), ["id,<i id=injected>", "F-001,secret", "F-002,secret"]);

        var lists = await pathologist.Http.GetStringAsync("/columns?table=new.csv");

        Assert.Contains("&lt;i id=injected&gt;", lists);
        Assert.DoesNotMatch("<i id|F-0|secret", lists);
        Assert.Contains("has no '../north/policy.yaml'", await pathologist.ReadAsync("/columns?table=../north/policy.yaml"));
    }

    private static Dictionary<string, string> ReadChoices(string page) =>
        Regex.Matches(page, "(?s)<select [^>]*name=\"([^\"]+)\".*?</select>")
            .ToDictionary(list => list.Groups[1].Value, list => Regex.Match(list.Value, "value=\"([^\"]*)\" selected").Groups[1].Value);
}
