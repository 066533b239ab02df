namespace Lamella.Evidence;

/// <summary>The answers with which a report opens. They are read from the report, so that no page can word them differently.</summary>
/// <param name="Warnings">What the report warns of beside them.</param>
internal sealed record ReportAnswers(IReadOnlyList<ReportAnswer> Answers, IReadOnlyList<string> Warnings)
{
    /// <summary>Reads the boxes of the <see cref="SummarySection"/>.</summary>
    /// <param name="report">A report that this program has written; it is closed.</param>
    public static ReportAnswers Read(Stream report)
    {
        var body = Html.Read(report).Element("body")!;
        var summary = body.Element("main")!.Element("section")!;
        var answers =
            from box in summary.Elements("div")
            where HasClass(box, "overall") || HasClass(box, "verdict")
            let lines = box.Elements("p").Select(p => p.Value).ToList()
            let verdict = Enum.GetValues<VerdictKind>().Cast<VerdictKind?>().FirstOrDefault(kind => HasClass(box, $"{kind}"))
            select new ReportAnswer(box.ElementsBeforeSelf("h3").Last().Value, lines[0], lines[1..], verdict);
        var warnings = body.Elements("header").Append(summary).Elements("p").Where(p => HasClass(p, "notice"));
        return new ReportAnswers([.. answers], [.. warnings.Select(p => p.Value)]);
    }

    private static bool HasClass(XElement element, string name) =>
        element.Attribute("class")?.Value.Split(' ').Contains(name, StringComparer.OrdinalIgnoreCase) is true;
}

/// <summary>One of a report's answers.</summary>
/// <param name="Verdict">Null for a figure that compares nothing.</param>
internal sealed record ReportAnswer(string Question, string Headline, IReadOnlyList<string> Sentences, VerdictKind? Verdict);
