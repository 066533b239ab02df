using System.Xml.Linq;

namespace Lamella.Coordinator.Console;

/// <summary>Takes the summary out of a written report, so that a study's page cannot differ from it.</summary>
internal static class ReportSummary
{
    /// <param name="address">Where the console serves the report; the summary's links lead there.</param>
    /// <returns>Markup, whose texts are escaped.</returns>
    public static string Read(string file, string address)
    {
        var page = Html.Read(File.OpenRead(file));
        var summary = page.Descendants("section").Single(section => section.Attribute("id")?.Value == SummarySection.Id);

        // The page has a heading of its own.
        summary.Element("h2")!.Remove();
        foreach (var link in summary.Descendants("a").Attributes("href"))
            link.Value = address + link.Value;
        return summary.ToString(SaveOptions.DisableFormatting);
    }
}
