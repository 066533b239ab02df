using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Cli;

/// <summary>Shows a pilot's answers, and leads to its other pages in the order in which they are useful.</summary>
internal sealed class PilotHomePage(PilotStudy pilot)
{
    /// <param name="notice">Why the report is not up to date; null if it is.</param>
    public TablePage Build(string? notice) => new(pilot.Protocol.Title, El(
        "main",
        El("p", Class("kicker"), "Pilot"),
        El("h1", pilot.Protocol.Title),
        El("p", Class("lead"), "Everything here stays on this computer."),
        notice is null ? null : El("p", Class("notice"), notice),
        BuildAnswers(),
        El("section", Class("card"), El("h2", "Next steps"), El("ul", Class("items tasks"), ListSteps())),
        BuildHospitals(),
        BuildInvitation()));

    private static XElement Step(string words, string button, string address) =>
        El("li", El("span", words), El("a", Class("button"), At("href", address), button));

    private static XElement BuildAnswer(ReportAnswer answer) =>
        El("div", Class("answer"), El("h3", answer.Question), El("p", Class("headline"), answer.Headline));

    private XElement BuildAnswers()
    {
        var report = ReportAnswers.Read(File.ReadAllBytes(Path.Combine(pilot.Folder.Results, ReportFindings.FileName)));
        var link = El("a", Class("button main"), At("href", ReportWriter.FileName), "Open the report");
        return El(
            "section",
            Class("card"),
            El("div", Class("split"), El("h2", "Answers"), link),
            report.Warnings.Select(warning => El("p", Class("notice"), warning)),
            report.Answers.Select(BuildAnswer));
    }

    private IEnumerable<XElement> ListSteps()
    {
        var site = pilot.Hospitals[0];
        var isAlone = pilot.Hospitals.Count == 1;
        if (pilot.Store is not null)
            yield return Step("See what was read of each slide, and correct it.", MasksPage.Title, "stores/pilot/slides");
        if (pilot.HasReview && isAlone)
            yield return Step(DescribeReview(site), "Review the tissue", $"studies/{site}/review");
        if (pilot.HasHeatmaps && isAlone)
            yield return Step("See which tiles each model relies on.", "See the heatmaps", $"studies/{site}/cases");
        yield return Step("Apply the model to a new patient, for research only.", "Predict", "predict");

        if (!pilot.HasHeatmaps)
            yield return El("li", Class("soft"), "Heatmaps and a tissue review need the slides, which these features come without.");
        else if (!pilot.HasReview)
            yield return El("li", Class("soft"), "A tissue review needs a model that predicts one class against the others. "
                + "Repeat the command with ", El("code", "--positive CLASS"), ".");
    }

    private string DescribeReview(SiteId site) => pilot.CountUnnamed(site) switch
    {
        null => "Name tiles without knowing which are decisive, best before you see a heatmap. The answer enters the report.",
        0 => "All tiles are named.",
        { } left => $"The review has {Readable.Counted(left, "tile")} left.",
    };

    private XElement? BuildHospitals()
    {
        if (pilot.Hospitals.Count == 1 || !pilot.HasHeatmaps)
            return null;
        return El("section", Class("card"), El("h2", "Hospitals"), El("ul", Class("items tasks"), pilot.Hospitals.Select(BuildRow)));

        XElement BuildRow(SiteId site)
        {
            var name = CasePage.NameOf(pilot.Protocol, site);
            XElement Link(string words, string page) =>
                El("a", Class("button"), At("href", $"studies/{site}/{page}"), At("aria-label", $"{words} of {name}"), words);
            var review = pilot.HasReview ? Link("Review the tissue", "review") : null;
            return El("li", El("b", name), El("span", Class("links"), review, Link("See the heatmaps", "cases")));
        }
    }

    private XElement BuildInvitation() => El(
        "section",
        Class("card"),
        El("h2", "Invite other hospitals"),
        El("p", "In a consortium's console, choose this file under \u201CAsk\u201D. It has your question, and no value of your table."),
        El("p", El("code", pilot.Folder.PathOf(PilotQuestion.FileName))),
        El("p", Class("soft"), "Your hospital then answers with this pilot, so nothing is extracted or matched again."));
}
