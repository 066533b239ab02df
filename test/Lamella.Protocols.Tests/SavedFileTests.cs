namespace Lamella.Protocols.Tests;

/// <summary>Protocols and tables as people save them.</summary>
public sealed class SavedFileTests : FolderTests
{
    private static readonly DraftTable Table = new("t.csv",
    [
        Column("id", i => $"p{i}"), Column("age", i => $"{30 + i}"), Column("grade", i => $"{1 + (i % 3)}"),
        Column("outcome", i => i % 2 == 0 ? "yes" : "no"),
    ]);

    private static readonly string Protocol = PastedDraft.Write([Table], new DraftOptions()).Protocol
        .Replace($"\"{DraftBuilder.Title}\"", "Gr\u00f6\u00dfe in 5\u00a0mm").Replace(DraftBuilder.Question, "Why?");

    [Theory]
    [InlineData(1200)]
    [InlineData(65001)]
    public void Encoding_and_no_break_spaces_between_values_change_nothing(int codePage)
    {
        File.WriteAllText(PathOf("s.yaml"), Protocol.Replace("title: ", "title:\u00a0").Replace("  - {id: ", "\u00a0\u00a0- {id:\u00a0"),
            Encoding.GetEncoding(codePage));

        var protocol = ProtocolReader.ReadOrThrow(PathOf("s.yaml"), []);

        Assert.Equal("Gr\u00f6\u00dfe in 5\u00a0mm", protocol.Title);
        Assert.Equal(ProtocolEncoding.Hash(ProtocolReader.Read(Protocol).Protocol!), ProtocolEncoding.Hash(protocol));
    }

    [Theory]
    [InlineData("{variable: grade, codes: [2, 3]}, {variable: age, min: 18}", "")]
    [InlineData("{variable: grade, codes: 4}", "include[0].codes")]
    [InlineData("{variable: grade, min: 2}", "include[0]")]
    [InlineData("{variable: age, min: 70, max: 18}", "include[0]")]
    [InlineData("{variable: stage, min: 2}", "include[0].variable")]
    public void Criteria_must_fit_the_dictionary(string criteria, string fault) =>
        Assert.Equal(fault, string.Concat(ProtocolReader.Read(Protocol + $"include: [{criteria}]\n").Faults.Select(f => f.Path)));

    [Theory]
    [InlineData("age", "see letter")]
    [InlineData("age", "999")]
    [InlineData("grade", "2-3")]
    [InlineData("grade", "2.5")]
    [InlineData("grade", "33")]
    [InlineData("outcome", "perhaps")]
    public void One_odd_cell_changes_neither_type_nor_task_and_stays_at_the_hospital(string name, string cell)
    {
        var column = Table.Columns.Single(c => c.Name == name);
        var odd = Table with { Columns = Table.Columns.Replace(column, column with { Cells = column.Cells.SetItem(7, cell) }) };

        var draft = PastedDraft.Write([odd], new DraftOptions());

        var (clean, drafted) = (ProtocolReader.Read(Protocol).Protocol!, ProtocolReader.Read(draft.Protocol, ["title=a", "question=b"]));
        Assert.Equal(clean.Task, drafted.Protocol!.Task);
        Assert.Equal(CovariateLayout.Columns(clean), CovariateLayout.Columns(drafted.Protocol), StringComparer.Ordinal);
        Assert.Equal([cell], MapReader.Read(draft.Maps["site-1"]).Map!.MissingIn[name]);
        Assert.Contains(draft.ColumnNotes, note => note.Contains(cell));
    }

    [Fact]
    public void Hospitals_in_any_script_get_ids_that_can_be_read()
    {
        string[] names = ["\u041b\u044c\u0432\u0456\u0432", "Z\u00fcrich", "\u0391\u03b8\u03ae\u03bd\u03b1", "Z\u00dcRICH"];
        var table = Table with { Columns = Table.Columns.Add(Column("hospital", i => names[i % 4])) };

        Assert.Equal(["athina", "lviv", "zurich"], PastedDraft.Write([table], new DraftOptions { Site = "hospital" }).Maps.Keys);
    }

    private static DraftColumn Column(string name, Func<int, string> cell) => new(name, [.. Enumerable.Range(0, 60).Select(cell)]);
}
