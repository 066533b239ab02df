using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Viewer;

/// <summary>Shows a data steward which patients and slides a study uses, and why it leaves out the others.</summary>
internal static class RosterPage
{
    /// <param name="cohort">The cohort of a planned approval; empty for the roster that the study has.</param>
    public static TablePage Build(RosterList list, string cohort)
    {
        var download = $"{RosterJob.FileName}?cohort={Uri.EscapeDataString(cohort)}";
        var leftOut = list.Rows.Where(row => !row.IsUsed).ToList();
        var used = list.Rows.Where(row => row.IsUsed).ToList();
        var changed = used.FindAll(row => row.Reason.Length > 0);
        var main = El(
            "main",
            El("p", Class("kicker"), cohort.Length > 0 ? "Roster, if you approve" : "Roster"),
            El("h1", list.Title),
            El("p", Class("lead"), $"{list.Summary[0]} This list stays at the hospital."),
            list.Summary.Skip(1).Select(line => El("p", Class("notice"), line)),
            El("p", Class("links"), El("a", Class("button"), At("href", download), "Download as CSV")),
            changed.Count == 0 ? null : BuildCard("Changed", changed, "Change", row => row.Reason),
            leftOut.Count == 0 ? null : BuildCard("Left out", leftOut, "Reason", row => row.Reason),
            BuildCard("In the study", used, "Set", row => row.Fold is { } fold ? $"{row.Set}, tested in fold {fold}" : row.Set));
        return new TablePage($"Roster · {list.Title}", main);
    }

    private static XElement BuildCard(string title, List<RosterRow> rows, string lastColumn, Func<RosterRow, string> describe)
    {
        var hasSlides = rows.Exists(row => row.Slide.Length > 0);
        string[] heads = hasSlides ? ["Patient", "Slide", lastColumn] : ["Patient", lastColumn];
        var body = rows.Select(row => El(
            "tr",
            El("th", At("scope", "row"), row.Patient),
            hasSlides ? El("td", At("data-label", "Slide"), row.Slide) : null,
            El("td", At("data-label", lastColumn), ReportFormat.Capital(describe(row)))));
        var header = El("thead", El("tr", heads.Select(head => El("th", At("scope", "col"), head))));
        var table = El("table", Class("rows"), At("aria-label", title), header, El("tbody", body));
        return El("section", Class("card"), El("h2", title), table);
    }
}
