namespace Lamella.Evidence;

/// <summary>Builds what stands in place of a report while a study has no totals: the reason, and how far each hospital is.</summary>
internal static class StatusPage
{
    public static XElement Build(ReportView view)
    {
        var hospitals = Section(
            "participation",
            "Who took part",
            ParticipationSection.BuildHospitals(view),
            ParticipationSection.BuildEndings(view.Course.Endings));
        return El("main", BuildSummary(view), hospitals, ProvenanceSection.Build(view));
    }

    public static XElement BuildSummary(ReportView view)
    {
        var status = view.Findings.Accuracy!;
        var sentences = status.Sentences.Select(sentence => El("p", sentence));
        return Section(SummarySection.Id, "Status", El("p", Class("headline"), status.Headline), sentences);
    }
}
