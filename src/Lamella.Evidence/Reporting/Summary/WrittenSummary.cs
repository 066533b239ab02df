namespace Lamella.Evidence;

/// <summary>Takes the summary out of a written report, so that a page that shows it cannot differ from it.</summary>
internal static class WrittenSummary
{
    /// <param name="address">Where the report is served; the summary's links lead there.</param>
    public static XElement Read(string file, string address)
    {
        var page = Html.Read(File.OpenRead(file));
        var summary = page.Descendants("section").Single(section => section.Attribute("id")?.Value == SummarySection.Id);

        // The page has a heading of its own.
        summary.Element("h2")!.Remove();
        foreach (var link in summary.Descendants("a").Attributes("href"))
            link.Value = address + link.Value;
        return summary;
    }
}
