using System.IO.Compression;

namespace Lamella.Pathology.Tests;

/// <summary>Workbooks as other programs than Excel save them.</summary>
public sealed class SavedWorkbookTests : FolderTests
{
    private const string Book = "xl/workbook.xml", Sheet = "xl/worksheets/s0.xml";

    public SavedWorkbookTests() => WorkbookFile.Write(PathOf("t.xlsx"),
        ("Data", Enumerable.Range(1, 30).Select(i => new object[] { $"p{i}", 40 + i, (43830.0 + i, "dd.mm.yyyy") })
            .Prepend(["id", "age", "seen"])));

    [Fact]
    public void LibreOffice_s_own_file_has_its_dates_results_and_hidden_rows_and_loses_its_stray_cell()
    {
        var table = DelimitedTable.Read(Path.Combine(AppContext.BaseDirectory, "Tables"), new TableMap("libreoffice.xlsx", "id"));

        Assert.Equal(["p1 2020-01-02 21", "p2 2020-02-03 35", "p3 2020-03-04 8"], table.Rows.Select(row => string.Join(' ', row.Cells)));
        Assert.Collection(table.Notes, note => Assert.Contains("cell XFD1048576", note), note =>
            Assert.Contains("1 row, first line 3", note));
    }

    [Theory]
    [InlineData("true", "2024-01-02")]
    [InlineData("1", "2024-01-02")]
    [InlineData("false", "2020-01-01")]
    public void Dates_count_from_the_year_that_the_workbook_states(string flag, string first)
    {
        Change(Book, "<sheets>", $"<workbookPr date1904='{flag}'/><sheets>");

        Assert.Equal(first, Read().Rows[0].Cells[2]);
    }

    [Theory]
    [InlineData("<v/>", "", "")]
    [InlineData("", "", "")]
    [InlineData("<v>0</v>", "<calcPr fullCalcOnLoad='1'/>", "")]
    [InlineData("<v>0</v>", "", "0")]
    [InlineData("<v>7</v>", "<calcPr fullCalcOnLoad='1'/>", "7")]
    public void A_formula_that_nobody_has_calculated_is_missing_and_named(string saved, string calculation, string cell)
    {
        Change(Sheet, "<v>42</v>", $"<f>B2+1</f>{saved}");
        Change(Book, "</sheets>", "</sheets>" + calculation);

        Assert.Equal(cell, Read().Rows[1].Cells[1]);
        Assert.Equal(cell == "", Read().Notes.Any(note => note.Contains("1 cell, first B3")));
    }

    [Fact]
    public void Strict_Open_XML_is_read_like_the_usual_form()
    {
        var usual = Read().Rows.SelectMany(row => row.Cells).ToList();
        foreach (var part in new[] { Book, Sheet, "xl/styles.xml", "xl/_rels/workbook.xml.rels" })
        {
            Change(part, "schemas.openxmlformats.org/spreadsheetml/2006", "purl.oclc.org/ooxml/spreadsheetml");
            Change(part, "schemas.openxmlformats.org/officeDocument/2006", "purl.oclc.org/ooxml/officeDocument");
        }

        Change(Sheet, "s='3'><v>43831<", "s='3' t='d'><v>2020-01-01<");

        Assert.Equal(usual, Read().Rows.SelectMany(row => row.Cells));
    }

    [Theory]
    [InlineData("<row r='900000'><c r='XAA900000'><v>1</v></c></row>", "XAA900000")]
    [InlineData("<row r='32'><c r='XFD32'><v>1</v></c></row>", "XFD32")]
    [InlineData("<row r='1048576'><c r='XFD1048576' s='1'/></row>", null)]
    public void A_far_cell_adds_neither_rows_nor_columns(string row, string? named)
    {
        Change(Sheet, "</sheetData>", row + "</sheetData>");

        var table = Read();

        Assert.Equal((30, 3), (table.Rows.Count, table.Columns.Count));
        Assert.Equal(named is null ? [] : [$"Skipped in t.xlsx, as it lies far from the table: cell {named}."], table.Notes);
    }

    [Fact]
    public void Many_far_cells_are_refused_by_their_place()
    {
        Change(Sheet, "</sheetData>",
            string.Concat(Enumerable.Range(1_000_000, 30).Select(r => $"<row r='{r}'><c r='XFD{r}'><v>1</v></c></row>")) + "</sheetData>");

        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => Read(), "XFD1000029");
    }

    private DelimitedTable Read() => DelimitedTable.Read(Folder, new TableMap("t.xlsx", "id"));

    private void Change(string part, string from, string to)
    {
        using var zip = ZipFile.Open(PathOf("t.xlsx"), ZipArchiveMode.Update);
        using var stream = zip.GetEntry(part)!.Open();
        var xml = new StreamReader(stream).ReadToEnd();
        stream.SetLength(0);
        stream.Write(System.Text.Encoding.UTF8.GetBytes(xml.Replace(from, to)));
    }
}
