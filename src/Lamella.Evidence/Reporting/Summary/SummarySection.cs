namespace Lamella.Evidence;

/// <summary>Builds the first page: one sentence and one picture for each question. The coordinator's console shows it too.</summary>
internal static class SummarySection
{
    public const string Id = "summary";

    /// <summary>The usual limit of an abstract. Headings, captions and warnings count; the labels within a picture do not.</summary>
    public const int MaxWords = 250;

    /// <summary>Doubts about the data decide whether the answers hold, so they may exceed that limit by so many words.</summary>
    private const int WordsForData = 100;

    public static XElement Build(ReportView view)
    {
        var findings = view.Findings;
        var pictures = new SummaryPictures(view);
        var answers = El(
            "div",
            Class("glance"),
            BuildAnswer(findings.Accuracy, pictures.DrawAccuracy),
            BuildAnswer(findings.Update?.Answer, pictures.DrawUpdate),
            BuildAnswer(findings.ShownTogether, view.Setting.IsTest ? pictures.DrawHospitals : pictures.DrawOwnModels),
            BuildAnswer(findings.Elsewhere, pictures.DrawElsewhere),
            BuildAnswer(findings.Slides, pictures.DrawSlides),
            BuildAnswer(findings.Rival, pictures.DrawRival),
            BuildAnswer(findings.Tissue?.Answer, pictures.DrawTissue),
            BuildAnswer(findings.SampleSize?.Answer, draw: () => null));
        var outcome = El("p", OutcomeText.Describe(view.Protocol, group: null));
        var summary = Section(Id, "Summary", outcome, answers, BuildLimits(view));
        answers.AddBeforeSelf(BuildWarnings(view, room: MaxWords - CountWords(summary)));
        return summary;
    }

    /// <summary>Builds it for a page that has a heading of its own.</summary>
    /// <param name="address">Where the report is served; the summary's links lead there.</param>
    public static XElement BuildForPage(ReportView view, string address)
    {
        var summary = view.HasResults ? Build(view) : StatusPage.BuildSummary(view);
        summary.Element("h2")!.Remove();
        foreach (var link in summary.Descendants("a").Attributes("href"))
            link.Value = address + link.Value;
        return summary;
    }

    private static int CountWords(XElement part) => part.DescendantNodes().OfType<XText>()
        .Where(text => !text.Ancestors("svg").Any())
        .Sum(text => text.Value.Split(' ', StringSplitOptions.RemoveEmptyEntries).Length);

    private static XElement? BuildAnswer(ReportAnswer? answer, Func<XElement?> draw)
    {
        if (answer is null)
            return null;

        var style = $"key-result {answer.Verdict}".TrimEnd().ToLowerInvariant();
        return El("div", Class(style), El("h3", answer.Question), El("p", Class("headline"), answer.Headline), draw());
    }

    /// <summary>Names the warnings about the data, and as many others as there are words left for. The next section has all.</summary>
    private static XElement? BuildWarnings(ReportView view, int room)
    {
        var warnings = WarningsSection.List(view);
        if (warnings.Count == 0)
            return null;

        var link = El("a", At("href", $"#{WarningsSection.Id}"), ReportFormat.Count(warnings.Count, "warning"));
        var notice = El("p", Class("notice"), link);
        foreach (var warning in warnings.DistinctBy(warning => warning.Brief))
        {
            var sentence = El("span", $" {warning.Brief}");
            var decidesAnswers = warning.Kind is WarningKind.Leak or WarningKind.Data or WarningKind.Rival;
            var limit = decidesAnswers ? Math.Max(room, 0) + WordsForData : room;
            if (CountWords(notice) + CountWords(sentence) > limit)
                break;
            notice.Add(sentence);
        }

        return notice;
    }

    private static XElement BuildLimits(ReportView view)
    {
        var untested = HospitalLimits.WasTestedElsewhere(view) ? null : "No external validation. ";
        var noisy = view.Protocol.IsPrivate ? "Figures" : "External figures";
        var noise = view.Protocol.Plan.Tariff is null ? null : $"{noisy} and counts have the noise of differential privacy. ";

        // The headline is then another figure, which must not pass for that one.
        var withheld = GroupWords.ListHeldOut(view.Protocol).Where(group => view.Findings.Figures.FindAbsence(group.Kind) is not null);
        var lacking = withheld.Select(group => $"There is no overall figure {group.Place}. ");
        return El("p", Class("caveat"), noise, untested, lacking, "For research only. ", El("a", At("href", "#limits"), "All limits"));
    }
}
