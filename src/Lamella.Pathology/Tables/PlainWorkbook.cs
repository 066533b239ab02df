using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;

namespace Lamella.Pathology;

/// <summary>
/// Rewrites an .xlsx file into the form in which Excel saves it, since the library that reads it knows no other: with the usual names for
/// those of Strict Open XML, 1 for <c>true</c>, and without far cells and the zeros of formulas that nobody has calculated.
/// </summary>
internal sealed class PlainWorkbook
{
    /// <summary>A sheet's XML is about this many times as long as its text.</summary>
    private const int XmlPerByte = 4;

    private const string Strict = "http://purl.oclc.org/ooxml/", Usual = "http://schemas.openxmlformats.org/";

    private static readonly XmlReaderSettings Reading = new() { CheckCharacters = false, CloseInput = true };

    private readonly Dictionary<string, (string Name, SheetSurvey Survey)> sheets = [];
    private readonly bool isCalculated = true;

    /// <exception cref="LamellaException">It is too large.</exception>
    public PlainWorkbook(byte[] bytes, TableMap map)
    {
        Bytes = bytes;
        if (bytes[0] != 'P')
            return;
        using var zip = new ZipArchive(new MemoryStream(bytes));
        TableLimits.RequireSize(map, zip.Entries.Where(IsXml).Sum(e => e.Length / XmlPerByte));
        if (Load(zip, "xl/workbook.xml") is not { } book || Load(zip, "xl/_rels/workbook.xml.rels") is not { } links)
            return;
        foreach (var (name, part) in ListSheets(book, links))
        {
            using var xml = zip.GetEntry(part) is { } entry ? XmlReader.Create(entry.Open(), Reading) : null;
            if (xml is not null)
                TableLimits.RequireExtent(map, (sheets[part] = (name, new SheetSurvey(xml))).Survey.End);
        }

        var flags = book.Descendants().Attributes().ToLookup(a => a.Name.LocalName, a => a.Value);
        isCalculated = !flags["fullCalcOnLoad"].Any(flag => flag is "1" or "true") || sheets.Values.Any(s => s.Survey.HasResults);
        if (book.Name.NamespaceName.StartsWith(Strict, StringComparison.Ordinal) || flags["date1904"].Contains("true")
            || sheets.Values.Any(s => s.Survey.HasFarCells || s.Survey.HasWordFlags || ListUncalculated(s.Survey).Any()))
            Bytes = Rewrite(zip);
    }

    /// <summary>Gets the file for the library.</summary>
    public byte[] Bytes { get; }

    /// <summary>Gets sentences about the cells of a sheet that are not read.</summary>
    public IEnumerable<string> Describe(string sheet, string file)
    {
        if (sheets.Values.FirstOrDefault(s => s.Name == sheet).Survey is not { } survey)
            yield break;
        if (survey.Stray is { } stray)
            yield return $"Skipped in {file}, as it lies far from the table: cell {stray}.";
        if (ListUncalculated(survey).ToList() is [var first, ..] all)
            yield return $"In {file}, formulas without a saved result are read as missing: {Readable.Counted(all.Count, "cell")}, first "
                + $"{first}. To calculate them, open the workbook in Excel and save it; in LibreOffice, press Ctrl+Shift+F9 before saving.";
    }

    /// <inheritdoc cref="SheetSurvey.Stray"/>
    public CellPlace? FindStray(string sheet) => sheets.Values.FirstOrDefault(s => s.Name == sheet).Survey?.Stray;

    private static bool IsXml(ZipArchiveEntry entry) => Path.GetExtension(entry.Name) is ".xml" or ".rels";

    private static XElement? Load(ZipArchive zip, string part)
    {
        using var xml = zip.GetEntry(part) is { } entry ? XmlReader.Create(entry.Open(), Reading) : null;
        return xml is null ? null : XElement.Load(xml);
    }

    private static IEnumerable<(string Name, string Part)> ListSheets(XElement book, XElement links) =>
        from sheet in book.Descendants()
        where sheet.Name.LocalName == "sheet"
        join link in links.Elements() on sheet.Attributes()
            .FirstOrDefault(a => a.Name.LocalName == "id")?.Value equals (string?)link.Attribute("Id")
        let target = (string?)link.Attribute("Target") ?? ""
        select ((string?)sheet.Attribute("name") ?? "", target.StartsWith('/') ? target[1..] : "xl/" + target);

    private static string ToUsual(string name) => !name.StartsWith(Strict, StringComparison.Ordinal) ? name
        : name[Strict.Length..].Split('/', 2) is [var family, var rest] ? $"{Usual}{family}/2006/{rest}" : name;

    private IEnumerable<CellPlace> ListUncalculated(SheetSurvey survey) =>
        survey.Formulas.Where(formula => !formula.HasValue || !isCalculated).Select(formula => formula.Place);

    private byte[] Rewrite(ZipArchive zip)
    {
        using var bytes = new MemoryStream();
        using (var plain = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var entry in zip.Entries.Where(IsXml))
            {
                using var from = XmlReader.Create(entry.Open(), Reading);
                using var to = XmlWriter.Create(plain.CreateEntry(entry.FullName, CompressionLevel.Fastest).Open(),
                    new XmlWriterSettings { CheckCharacters = false, CloseOutput = true });
                Copy(from, to, sheets.GetValueOrDefault(entry.FullName).Survey);
            }
        }

        return bytes.ToArray();
    }

    /// <param name="sheet">What is known of the part; null if it is no sheet.</param>
    private void Copy(XmlReader from, XmlWriter to, SheetSurvey? sheet)
    {
        var (place, uncalculated) = (new CellPlace(), sheet is null ? [] : ListUncalculated(sheet).ToHashSet());
        while (!from.EOF)
        {
            if (from.NodeType == XmlNodeType.Element)
            {
                place = place.After(from);
                if (sheet is not null && (from.LocalName == "dimension" || (from.LocalName is "row" or "c" && !place.IsWithin(sheet.End))
                    || (from.LocalName == "v" && uncalculated.Contains(place))))
                {
                    from.Skip();
                    continue;
                }

                CopyStart(from, to);
            }
            else if (from.NodeType == XmlNodeType.EndElement)
            {
                to.WriteEndElement();
            }
            else if (from is { NodeType: XmlNodeType.Text or XmlNodeType.CDATA or XmlNodeType.SignificantWhitespace })
            {
                to.WriteString(from.Value);
            }

            from.Read();
        }
    }

    private static void CopyStart(XmlReader from, XmlWriter to)
    {
        var isEmpty = from.IsEmptyElement;
        to.WriteStartElement(from.Prefix, from.LocalName, ToUsual(from.NamespaceURI));
        while (from.MoveToNextAttribute())
            to.WriteAttributeString(from.Prefix, from.LocalName, ToUsual(from.NamespaceURI),
                from is { LocalName: "date1904" or "hidden" or "customHeight", Value: "true" } ? "1" : ToUsual(from.Value));
        if (isEmpty)
            to.WriteEndElement();
    }
}
