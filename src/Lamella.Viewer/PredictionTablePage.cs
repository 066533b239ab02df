using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Viewer;

/// <summary>Shows each new patient's result with its warnings, and leads to its heatmap.</summary>
internal static class PredictionTablePage
{
    public static TablePage Build(PredictionList list) => new($"Predictions · {list.Title}", BuildMain(list));

    private static XElement BuildMain(PredictionList list) => El(
        "main",
        El("p", Class("kicker"), "Predictions for new patients"),
        El("h1", list.Title),
        El("p", Class("lead"), list.CountPatients().Describe()),
        El("p", Class("notice"), El("b", StudyLimits.Research)),
        El("section", Class("card"), El("h2", "Before you read the results"),
            El("ul", Class("cautions"), list.Cautions.Select(caution => El("li", caution)))),
        El("section", Class("card"),
            El("div", Class("split"), El("h2", "Results"), El("a", Class("button"), At("href", ModelJob.Predictions), "Download as CSV")),
            El("p", Class("soft"), list.Predicts),
            BuildTable(list)));

    private static XElement BuildTable(PredictionList list)
    {
        string?[] heads = ["Patient", .. list.Columns.Select(ReportFormat.Capital), "Warnings", list.HasMaps ? "Slides" : null];
        return El("table", Class("rows"), At("aria-label", "Results"),
            El("thead", El("tr", heads.OfType<string>().Select(head => El("th", At("scope", "col"), head)))),
            El("tbody", list.Patients.Select(patient => BuildRow(list, patient))));
    }

    private static XElement BuildRow(PredictionList list, PredictedPatient patient) => El(
        "tr",
        El("th", At("scope", "row"), patient.Name),
        list.Columns.Select((column, i) => El("td", At("data-label", ReportFormat.Capital(column)),
            patient.Scores.IsEmpty ? "no result" : El("b", patient.Scores[i].ToString(list.AreRanks ? "0" : "0.00")))),
        El("td", patient.Warnings.Select(warning => El("p", Class("notice"), warning))
            .DefaultIfEmpty(El("span", Class("soft"), "No warning"))),
        !list.HasMaps ? null : El("td", patient.Scores.IsEmpty ? null : El("a", At("href", $"cases#{Uri.EscapeDataString(patient.Name)}"),
            Class("onward"), At("aria-label", $"Heatmap of {patient.Name}"), "Heatmap")));
}
