using System.Xml.Linq;

namespace Lamella.Bench;

/// <summary>The sentences of a report's summary.</summary>
internal sealed class SummaryText(XElement summary)
{
    public string Opening => ReportPage.GetText(summary.Elements("p").First());

    /// <summary>Gets each answer; the first says how well the model predicts.</summary>
    public List<string> Answers => [.. Select("p", "headline").Select(ReportPage.GetText)];

    /// <summary>Gets the warnings that it names.</summary>
    public List<string> Warnings => [.. Select("p", "notice").Elements("span").Select(ReportPage.GetText)];

    public string Caveat => string.Concat(Select("p", "caveat").Select(ReportPage.GetText));

    /// <summary>Gets the caption of the first picture; empty without one.</summary>
    public string FirstCaption => summary.Descendants("figcaption").Select(ReportPage.GetText).FirstOrDefault("");

    private IEnumerable<XElement> Select(string name, string style) =>
        summary.Descendants(name).Where(element => element.Attribute("class")?.Value == style);
}
