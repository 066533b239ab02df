namespace Lamella.Pathology.Tests;

public sealed class TableLayoutTests : FolderTests
{
    private const string Names = "id;age;size;side\n", Rows = "a;50;1,5;left\nb;61;2,5;right\nc;72;3,5;left\nd;45;4,5;left\n";

    [Theory]
    [InlineData("Cohort \"B\", 2024\n\n" + Names + Rows, "id age size side", 1)]
    [InlineData("Export;;;\nMade;2024-01-31;;\n" + Names + Rows, "id age size side", 1)]
    [InlineData("#Patient;Age at \"dx\";Size;Side\n#STRING;NUMBER;NUMBER;STRING\n#1;1;1;1\n" + Names + Rows, "id age size side", 1)]
    [InlineData("#;age;size;side\n" + Rows, "# age size side", 0)]
    [InlineData(Names + ";years;cm;\n" + Rows, "id age size side", 1)]
    [InlineData("id;age;Tumour;\n;;size;side\n" + Rows, "id age size side", 1)]
    [InlineData(";Before;After;\nid;size;size;side\n" + Rows, "id Before_size After_size side", 1)]
    [InlineData(Names + Rows + "Summe;228;12;\n* as measured by ultrasound;;;\n", "id age size side", 1)]
    [InlineData("Export;2024-01-31;User;\n" + Names + Rows, "id age size side", 1)]
    [InlineData(Names + Rows + "Moyenne;57;3;\n\u00c9cart-type;12;1;\n", "id age size side", 1)]
    [InlineData("id;done;done\na;1;1\nb;1;0\nc;0;1\nd;1;1\n", "id", 1)]
    [InlineData("```csv\n" + Names + Rows + "```\n", "id age size side", 2)]
    [InlineData(Names + "# checked\n" + Rows + Names, "id age size side", 2)]
    [InlineData("id;age;size;side;;\na;50;1,5;left;;\nb;61;2,5;right;;\nc;72;3,5;left;;\nd;45;4,5;left;;\n", "id age size side", 0)]
    public void What_people_write_around_a_table_is_no_patient_and_is_named(string text, string columns, int notes)
    {
        var table = Read(text);

        Assert.Equal(columns.Split(' ').Select(c => c.Replace('_', ' ')), table.Columns);
        Assert.Equal(["a", "b", "c", "d"], table.Rows.Select(r => r.Cells[0]));
        Assert.Equal(notes, table.Notes.Count);
    }

    [Theory]
    [InlineData("x;n.d.;NA;up\n" + Rows)]
    [InlineData(Rows + "#12;50;1,5;left\n")]
    [InlineData("total;33;1,5;up\nb;61;2,5;right\nc;72;3,5;left\nd;45;4,5;left\ntotal;50;1,5;left\n")]
    public void An_unusual_patient_stays(string rows) => Assert.Equal(5, Read(Names + rows).Rows.Count);

    [Theory]
    [InlineData("Yhteens\u00e4;184;7,5\n", 3)]
    [InlineData("Keskiarvo;61,3;2,5\nKeskihajonta;11;1\n", 3)]
    [InlineData("Smith;61;4,5\n", 4)]
    [InlineData("p4;61;2,5\n", 4)]
    public void A_total_in_any_language_is_told_by_its_values(string last, int patients) =>
        Assert.Equal(patients, Read("id;age;size\np1;50;1,5\np2;62;2,5\np3;72;3,5\n" + last).Rows.Count);

    [Theory]
    [InlineData("1\t50\t\"\r\n2\t60\tok\r\n3\t70\t\"\r\n", '\t', 3, "lines 2 to 4")]
    [InlineData("1,50,ok\n2,\"60,5\",\"mass\n3,70,5'4\"\n", ',', 3, "lines 3 to 4")]
    [InlineData("1,50,\"seen\nleft, right, both\"\n2,60,\"a \"\"b\"\"\nc\"\n", ',', 2, null)]
    public void Stray_quotation_marks_swallow_no_rows(string rows, char separator, int count, string? note)
    {
        var table = Read($"id{separator}age{separator}note\n{rows}");

        Assert.Equal(count, table.Rows.Count);
        Assert.Equal(note, table.Notes.SingleOrDefault()?.Split(": ")[^1].TrimEnd('.'));
    }

    [Theory]
    [InlineData("", "{\"a\":\"b\"}")]
    [InlineData("", "5'4\"")]
    [InlineData("The \"new\" cohort\n# exported; \"as is\" in May\n", "a 2\" core")]
    public void A_quotation_mark_inside_an_unquoted_cell_is_an_ordinary_character(string title, string note)
    {
        var table = Read($"{title}id;note;age\n1;{note};\"50,5\"\n2;ok;60\n3;{note};70\n");

        Assert.Equal([note, "ok", note], table.Rows.Select(row => table.Cell(row, "note")));
        Assert.Equal("50,5", table.Cell(table.Rows[0], "age"));
    }

    [Theory]
    [InlineData("1,ok,\"open\n2,ok,ok\n")]
    [InlineData("1,5\",\"open\n2,ok,ok\n")]
    public void A_cell_that_never_ends_is_refused(string rows) =>
        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => Read($"id,size,note\n{rows}"), "line 2");

    [Fact]
    public void A_merged_cell_counts_for_each_of_its_rows()
    {
        WorkbookFile.Write(PathOf("t.xlsx"), ["A2:A3"], ("Data", [["site", "id"], ["North", "a"], ["", "b"], ["", "c"]]));

        var table = DelimitedTable.Read(Folder, new TableMap("t.xlsx", "id"));

        Assert.Equal(["North", "North", ""], table.Rows.Select(row => table.Cell(row, "site")));
        Assert.Contains("merged", Assert.Single(table.Notes));
    }

    [Fact]
    public void A_workbook_gives_its_cells_as_they_are_shown_but_in_full_precision()
    {
        WorkbookFile.Write(PathOf("t.xlsx"), ("Legend", [["age", "in years"]]), ("Patients",
            [["Cohort"], [], ["id", "ki67", "seen", "ratio"], [(42.0, "0000"), (0.205, "0.0%"), (44259.0, "dd.mm.yyyy"), 1.026]]));

        var table = DelimitedTable.Read(Folder, new TableMap("t.xlsx", "id"));

        Assert.Equal(["0042", "20.5%", "2021-03-04"], Assert.Single(table.Rows).Cells.Take(3));
        Assert.Equal(1.026, NumberCell.Parse(table.Cell(table.Rows[0], "ratio"), ','));
        Assert.Equal(("Patients", 3), (table.Sheet, table.HeaderRow));
        Assert.Contains("'Legend'", table.Notes[0]);
        Assert.Equal(["age", "in years"], DelimitedTable.Read(Folder, new TableMap("t.xlsx", "") { Sheet = "legend" }).Columns);
        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => DelimitedTable.Read(Folder, new TableMap("t.xlsx", "") { Sheet = "x" }), "'x'");

        File.WriteAllBytes(PathOf("t.xlsx"), File.ReadAllBytes(PathOf("t.xlsx"))[..300]);
        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => DelimitedTable.Read(Folder, new TableMap("t.xlsx", "")), "damaged");
    }

    [Fact]
    public void What_is_past_a_limit_is_refused_with_the_limit()
    {
        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => Read(Names + $"a;1;2;{new string('x', 100_001)}\n"), "line 2", "100,000");
        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => Read("id" + new string(';', 100_000)), "100,000 cells");
        using (var file = File.Create(PathOf("t.csv")))
            file.SetLength(600_000_000);
        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => DelimitedTable.Read(Folder, new TableMap("t.csv", "")), "too large");
    }

    private DelimitedTable Read(string text)
    {
        File.WriteAllText(PathOf("t.csv"), text);
        return DelimitedTable.Read(Folder, new TableMap("t.csv", ""));
    }
}
