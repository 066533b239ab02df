using System.IO.Compression;
using System.Security;

namespace Lamella.Testing;

/// <summary>Writes small Excel workbooks.</summary>
internal static class WorkbookFile
{
    private const string Main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /// <summary>The number formats that a cell can have.</summary>
    private static readonly string[] Formats = ["General", "0.0%", "0000", "dd.mm.yyyy"];

    /// <summary>Writes sheets whose cells are texts, numbers, or numbers with a format: <c>(0.2, "0.0%")</c>.</summary>
    public static void Write(string path, params (string Name, IEnumerable<object[]> Rows)[] sheets) => Write(path, [], sheets);

    /// <summary>Writes sheets in which ranges such as <c>A2:A5</c> are merged.</summary>
    public static void Write(string path, string[] merged, params (string Name, IEnumerable<object[]> Rows)[] sheets)
    {
        using var zip = new ZipArchive(File.Create(path), ZipArchiveMode.Create);
        Add("xl/workbook.xml", $"<workbook xmlns='{Main}' xmlns:r='{Relations}'><sheets>"
            + string.Concat(sheets.Select((s, i) => $"<sheet name='{s.Name}' sheetId='{i + 1}' r:id='s{i}'/>")) + "</sheets></workbook>");
        Add("xl/_rels/workbook.xml.rels", "<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>"
            + string.Concat(sheets.Select((_, i) => $"<Relationship Id='s{i}' Type='{Relations}/worksheet' Target='worksheets/s{i}.xml'/>"))
            + "</Relationships>");
        Add("xl/styles.xml", $"<styleSheet xmlns='{Main}'><numFmts>"
            + string.Concat(Formats.Select((f, i) => $"<numFmt numFmtId='{164 + i}' formatCode='{f}'/>")) + "</numFmts><cellXfs>"
            + string.Concat(Formats.Select((_, i) => $"<xf numFmtId='{164 + i}' applyNumberFormat='1'/>")) + "</cellXfs></styleSheet>");
        foreach (var (i, sheet) in sheets.Index())
            Add($"xl/worksheets/s{i}.xml", $"<worksheet xmlns='{Main}'><sheetData>" + string.Concat(sheet.Rows.Select(
                (row, line) => $"<row r='{line + 1}'>"
                    + $"{string.Concat(row.Select((c, at) => Cell($"{(char)('A' + at)}{line + 1}", c)))}</row>"))
                + $"</sheetData><mergeCells>{string.Concat(merged.Select(m => $"<mergeCell ref='{m}'/>"))}</mergeCells></worksheet>");

        void Add(string name, string xml)
        {
            using var entry = new StreamWriter(zip.CreateEntry(name).Open());
            entry.Write(xml);
        }
    }

    private static string Cell(string place, object value) => value switch
    {
        "" => "",
        string text => $"<c r='{place}' t='inlineStr'><is><t xml:space='preserve'>{SecurityElement.Escape(text)}</t></is></c>",
        (double number, string format) => $"<c r='{place}' s='{Array.IndexOf(Formats, format)}'><v>{number:R}</v></c>",
        _ => $"<c r='{place}'><v>{value}</v></c>",
    };
}
