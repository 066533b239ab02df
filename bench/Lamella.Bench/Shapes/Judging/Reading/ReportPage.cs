using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Lamella.Bench;

/// <summary>A report as a reader sees it.</summary>
internal sealed class ReportPage(string file)
{
    private readonly XDocument page = XDocument.Parse(File.ReadAllText(file));

    public string Text => field ??= GetText(page.Descendants("body").Single());

    public string Byline => GetText(page.Descendants("p").First(p => p.Attribute("class")?.Value == "byline"));

    public SummaryText Summary => new(page.Descendants("section").First());

    /// <summary>Gets the sentence of each answer, in the summary and in the main results.</summary>
    public List<string> Answers => [.. page.Descendants("p").Where(p => p.Attribute("class")?.Value == "headline").Select(GetText)];

    /// <summary>Gets the figures that the first of the main results gives in sentences; the first is the headline.</summary>
    public List<StatedFigure> Figures => field ??= [.. ReadFigures()];

    private IEnumerable<XElement> Boxes =>
        page.Descendants("div").Where(div => div.Attribute("class")?.Value.Split(' ')[0] is "overall" or "verdict");

    /// <summary>Gives a page and a terminal the same spaces, minus signs and apostrophes.</summary>
    public static string Normalise(string text) =>
        Regex.Replace(text, @"\s+", " ").Replace('\u2212', '-').Replace('\u2019', '\'').Replace('\u00B2', '2').Trim();

    public static string GetText(XElement element) =>
        Normalise(string.Join(' ', element.DescendantNodes().OfType<XText>().Select(text => text.Value)));

    /// <summary>Finds the number that stands at the # of a pattern.</summary>
    public static double? FindNumber(string text, string pattern)
    {
        var match = Regex.Match(text, pattern.Replace("#", @"(?<number>[-+]?\d+(,\d{3})*(\.\d+)?)"));
        return match.Success ? double.Parse(match.Groups["number"].Value) : null;
    }

    public string ReadSection(string id) => GetText(page.Descendants("section").Single(section => section.Attribute("id")?.Value == id));

    /// <summary>Finds the box below the heading that has some words.</summary>
    public string? FindAnswer(string question) =>
        Boxes.Where(box => box.ElementsBeforeSelf("h3").Last().Value.Contains(question)).Select(GetText).FirstOrDefault();

    /// <summary>Lists the cells below a heading, in all tables.</summary>
    public IEnumerable<string> ListColumn(string heading) =>
        from table in page.Descendants("table")
        let rows = table.Descendants("tr").ToList()
        let column = rows[0].Elements().ToList().FindIndex(cell => cell.Value == heading)
        where column >= 0
        from cell in rows.Skip(1).SelectMany(row => row.Elements().Skip(column).Take(1))
        select GetText(cell);

    /// <summary>Lists the cells of all tables, each with the label of its row and the heading of its column.</summary>
    public IEnumerable<(string Label, string Heading, string Cell)> ListCells() =>
        from table in page.Descendants("table")
        let rows = table.Descendants("tr").Select(row => row.Elements().Select(GetText).ToList()).ToList()
        from row in rows.Skip(1)
        from column in rows[0].Zip(row).Skip(1)
        select (row[0], column.First, column.Second);

    private static StatedFigure? ReadFigure(string sentence)
    {
        // A remark on one hospital is no headline, and summary.csv has its figure.
        if (sentence.StartsWith("At ", StringComparison.Ordinal))
            return null;
        if (FindNumber(sentence, @"reached (AUC |C-index |R2 )?#") is not { } value)
            return null;
        var scope = StatedFigure.Overall;
        if (sentence.StartsWith("Within hospitals", StringComparison.Ordinal))
            scope = StatedFigure.Within;
        else if (sentence.Contains("did not train"))
            scope = StatedFigure.External;
        else if (sentence.StartsWith("On the test set", StringComparison.Ordinal))
            scope = StatedFigure.TestSet;
        else if (!sentence.StartsWith("Over ", StringComparison.Ordinal))
            scope = StatedFigure.MeanOfHospitals;
        return new StatedFigure("the first page", scope, value)
        {
            Low = FindNumber(sentence, "interval # to"),
            Patients = FindNumber(sentence, @"# (test |training )?patients|patients \(about #"),
            Hospitals = FindNumber(sentence, @"# (of (the )?\d+ )?hospital"),
        };
    }

    private static string NameGroup(string patients)
    {
        if (patients.Contains("did not train"))
            return StatedFigure.External;
        return patients.Contains("the test set") ? StatedFigure.TestSet : StatedFigure.Overall;
    }

    /// <summary>A figure within hospitals is about the group before it, unless it names its own.</summary>
    private IEnumerable<StatedFigure> ReadFigures()
    {
        var group = StatedFigure.Overall;
        foreach (var passage in Boxes.Take(1).Elements("p").SelectMany(paragraph => Regex.Split(GetText(paragraph), "(?=Within hosp)")))
        {
            if (passage.StartsWith("The test set has no figure", StringComparison.Ordinal))
                group = StatedFigure.TestSet;
            else if (passage.StartsWith("The hospitals that trained", StringComparison.Ordinal))
                group = StatedFigure.Overall;
            else if (passage.StartsWith("The hospitals that did not train have no figure", StringComparison.Ordinal))
                group = StatedFigure.External;
            else if (Regex.Match(passage, "^Within hospitals, (on|over) (.*?), the ") is { Success: true } lead)
                group = NameGroup(lead.Value);
            if (ReadFigure(passage) is not { } figure)
                continue;
            if (figure.Scope != StatedFigure.Within)
                group = figure.Scope;
            yield return figure with { WithinGroup = group };
        }
    }
}
