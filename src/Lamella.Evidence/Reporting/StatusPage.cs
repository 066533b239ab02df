namespace Lamella.Evidence;

/// <summary>Builds what stands in place of a report while a study has no totals: the reason, and how far each hospital is.</summary>
internal static class StatusPage
{
    public static XElement Build(ReportView view)
    {
        var status = view.Findings.Accuracy!;
        var summary = Section(
            SummarySection.Id,
            "Status",
            El("p", Class("headline"), status.Headline),
            status.Sentences.Select(sentence => El("p", sentence)));
        var hospitals = Section(
            "participation",
            "Who took part",
            ParticipationSection.BuildHospitals(view),
            ParticipationSection.BuildEndings(view.Model.Endings));
        return El("main", summary, hospitals, ProvenanceSection.Build(view));
    }
}
