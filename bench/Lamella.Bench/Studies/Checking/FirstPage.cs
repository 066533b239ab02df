using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Lamella.Bench;

/// <summary>What a reader sees first in a report.</summary>
/// <param name="Answer">The first verdict, which the summary and the main results share.</param>
/// <param name="Value">The first AUC or C-index in the first answer; null if it has no such figure.</param>
/// <param name="Cohort">The study's size, below its title; null if the report does not count patients.</param>
internal sealed partial record FirstPage(string Answer, double? Value, GroupSize? Cohort)
{
    public static FirstPage Read(string folder) => Parse(File.ReadAllText(Path.Combine(folder, ReportWriter.FileName)));

    /// <exception cref="InvalidDataException">The report has no answer.</exception>
    public static FirstPage Parse(string html)
    {
        var page = XDocument.Parse(html);
        var box = Find("verdict") ?? throw new InvalidDataException("The report has no box with an answer.");
        var figure = FirstFigure().Match((Find("overall") ?? box).Value);
        var size = Size().Match(Find("byline")?.Value ?? "");
        return new FirstPage(box.Elements().First().Value, figure.Success ? double.Parse(figure.Groups[1].Value) : null,
            size.Success ? new GroupSize(Count(1), Count(2)) : null);

        XElement? Find(string style) =>
            page.Descendants().FirstOrDefault(e => e.Attribute("class")?.Value.Split(' ').Contains(style) is true);

        int Count(int group) => int.Parse(size.Groups[group].Value, NumberStyles.AllowThousands);
    }

    [GeneratedRegex(@"(?:AUC|C-index) (\d\.\d{3})")]
    private static partial Regex FirstFigure();

    [GeneratedRegex(@"([\d,]+) hospitals? \u00B7 ([\d,]+) patients?")]
    private static partial Regex Size();
}
