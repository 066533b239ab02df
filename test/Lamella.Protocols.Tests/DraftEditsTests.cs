namespace Lamella.Protocols.Tests;

public sealed class DraftEditsTests
{
    private const string First = """
        title: Response
        dictionary:   # a remark
          - {name: age, typical: 60}
          - {name: grade, codes: [I, II]}
          - {name: response, codes: [no, yes]}
        inputs: {clinical: [age, grade]}
        analyses: {thresholds: [0.2, 0.5]}
        split: {folds: 5}   # every patient trains

        """;

    private const string Second = """
        title: Relapse
        dictionary:
          - {name: age, typical: 58}
          - {name: grade, codes: [I, II]}
          - {name: relapse, codes: [no, yes]}
        inputs: {clinical: [age, grade]}
        analyses: {thresholds: [0.1, 0.5]}
        split: {folds: 5}   # every patient trains

        """;

    [Theory]
    [InlineData("typical: 60", "typical: 60, unit: \"years, whole\"", "{name: age, typical: 58, unit: \"years, whole\"}")]
    [InlineData("typical: 60", "typical: -1.5", "{name: age, typical: -1.5}")]
    [InlineData("[age, grade]", "[age]", "clinical: [age]}")]
    [InlineData("[0.2, 0.5]", "[0.3]", "thresholds: [0.3]}")]
    [InlineData("split:", "include: [{variable: grade, codes: [II]}]\nsplit:", "include: [{variable: grade, codes: [II]}]")]
    [InlineData("title: Response", "title: Ours", "title: Relapse")]
    [InlineData("response, codes", "response, meaning: pCR, codes", "{name: relapse, codes: [no, yes]}\ninputs")]
    public void An_edit_goes_into_the_draft_of_another_outcome_unless_it_is_about_the_first(string old, string edited, string expected)
    {
        var merged = new DraftEdits(First, First.Replace(old, edited)).ApplyToProtocol(Second, replaced: ["title"]);

        Assert.Contains(expected, merged);
        Assert.Contains("# every patient trains", merged);
        Assert.DoesNotContain("response", merged);
    }

    [Fact]
    public void The_same_draft_leaves_her_text_as_it_is_and_so_does_a_slip()
    {
        var edited = First.Replace("folds: 5}", "folds: 3}   # ours");
        var slip = First.Replace("[age, grade]", "[age");

        Assert.Equal(edited, new DraftEdits(First, edited).ApplyToProtocol(First, replaced: []));
        Assert.Equal(slip, new DraftEdits(First, slip).ApplyToProtocol(Second, replaced: []));
        Assert.False(new DraftEdits(First, First.Replace("a remark", "mine")).HasChanges);
    }

    [Fact]
    public void A_map_keeps_only_the_edits_about_variables_of_its_protocol()
    {
        const string Map = "tables: [{file: t.csv, patient: id}]\n";
        var edits = new DraftEdits(Map, Map + "codes: {grade: {G1: I}, response: {CR: yes}}\nwhere: {consent: [yes]}\n");

        var merged = MapReader.ParseOrThrow(edits.ApplyToMap(Map, Second, replaced: []), "map");

        Assert.Equal(["grade"], merged.Codes.Keys);
        Assert.Equal<string>(["yes"], merged.Where["consent"]);
    }

    [Theory]
    [InlineData("Status (1=dead, 0=alive)", "Status (1=dead, 0=alive)", null)]
    [InlineData("status (1=dead, 0=alive)=1", "status (1=dead, 0=alive)", "1")]
    [InlineData("size=>=2", "size", ">=2")]
    [InlineData("absent=1", "absent", "1")]
    public void An_option_is_divided_behind_the_name_of_its_column(string text, string column, string? values)
    {
        DraftColumn[] columns = [new("Status (1=dead, 0=alive)", []), new("size", [])];

        Assert.Equal(new ColumnOption(column, values), ColumnOption.Parse(text, columns));
    }
}
