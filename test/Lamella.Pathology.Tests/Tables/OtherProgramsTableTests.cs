using System.IO.Compression;

namespace Lamella.Pathology.Tests;

public sealed class OtherProgramsTableTests : FolderTests
{
    [Theory]
    [InlineData("'id' 'site' 'age'\n'1' 'A' 'St Mary, east' 61\n'2' 'B' 'the \\'old\\' one' 47\n")]
    [InlineData("'id' 'age'\r\n'A' 61\r\n'B' 47\r\n")]
    [InlineData("'id','age'\n'7','A',61\n'3','B',47\n")]
    [InlineData("id\tage\n1\tA\t61\n2\tB\t47\n")]
    [InlineData("id\tage\nA\tA\t61\nB\tB\t47\n")]
    [InlineData("id;age\nA;61;\nB;47;\n")]
    public void Cells_stay_under_their_names_with_and_without_the_row_names_of_R(string text)
    {
        var table = Read(text);

        Assert.Equal(["A61", "B47"], table.Rows.Select(row => table.Cell(row, "id") + table.Cell(row, "age")));
    }

    [Theory]
    [InlineData("id,size\n1,2,5\n2,3,5\n")]
    [InlineData("id\tage\nA\t61\t1\nB\t47\t0\n")]
    [InlineData("id\tage\n1\tA\t61\n2\tB\n")]
    public void Other_rows_with_a_cell_too_many_are_refused(string text) =>
        Assert.Contains("3 cells", Assert.Throws<LamellaException>(() => Read(text)).Fault);

    [Fact]
    public void An_OpenDocument_spreadsheet_is_named()
    {
        using (var zip = ZipFile.Open(PathOf("table.xlsx"), ZipArchiveMode.Create))
        using (var type = zip.CreateEntry("mimetype", CompressionLevel.NoCompression).Open())
            type.Write("application/vnd.oasis.opendocument.spreadsheet"u8);

        Assert.Contains("(.ods)", Assert.Throws<LamellaException>(() => DelimitedTable.Read(Folder, new("table.xlsx", "id"))).Fault);
    }

    private DelimitedTable Read(string text)
    {
        File.WriteAllText(PathOf("table.txt"), text.Replace('\'', '"'));
        return DelimitedTable.Read(Folder, new TableMap("table.txt", "id"));
    }
}
