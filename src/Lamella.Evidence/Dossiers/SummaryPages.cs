namespace Lamella.Evidence;

/// <summary>Builds the pages with which a dossier opens, and on which it is signed.</summary>
internal static class SummaryPages
{
    public static XElement Of(StudyDossier dossier) => El(
        "div",
        Class("opening"),
        Brief(dossier.Brief),
        El("p", Class("notice"), dossier.Notice),
        Lines("summary", "The study", dossier.Summary.Facts),
        Section(
            "basis",
            "Legal basis",
            El("p", Class("small"),
                "For the hospital to complete. These are the usual candidates in the GDPR; Lamella gives no legal advice."),
            El("ul", Class("choices"), dossier.Summary.LegalBases.Select(basis => El("li", $"{basis.Name}: {basis.Words}")),
                El("li", "Other")),
            Fill("National law, consent form or ethics vote:"),
            Fill("The patients were treated from, to:"),
            Fill("The approval ends on:")),
        Lines("recipients", "Who sees what", dossier.Summary.Recipients),
        Lines("measured", "Risks to patients", dossier.Summary.Risks),
        Section(
            "opinion",
            "Opinion and signature",
            El("p", Class("small"),
                "Nobody outside the Lamella project has reviewed its protections. The following pages have the details."),
            El("div", Class("blank"), "Opinion, conditions, and additions under Articles 30 and 35"),
            El("div", Class("sign"), El("div", "Data protection officer: name"), El("div", "Date and signature"),
                El("div", "For the hospital: name and role"), El("div", "Date and signature"))));

    private static XElement Brief(DossierBrief brief)
    {
        var risk = El("div", Class(brief.IsGrave ? "risk grave" : "risk"), El("h2", brief.Risk.Name), El("p", brief.Risk.Words));
        var lines = brief.Lines.Select(line => El("div", El("dt", line.Name), El("dd", line.Words)));
        return El("section", At("id", "brief"), risk, El("dl", lines));
    }

    private static XElement Lines(string id, string title, IEnumerable<DossierLine> lines) =>
        Section(id, title, DossierPage.Facts(title, lines.Select(line => (line.Name, line.Words))));

    private static XElement Fill(string label) => El("p", Class("fill"), label);
}
