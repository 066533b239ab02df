namespace Lamella.Evidence;

/// <summary>Builds the dossier from protocol, message kinds and policy.</summary>
/// <remarks>
/// It is generated, because a written template would be outdated by the next field. A steward signs a hash of its facts, because
/// the site could not recompute a hash of the page, which states its time.
/// </remarks>
internal static class DossierBuilder
{
    private const string Notice =
        "This dossier describes how Lamella processes data in a study. Use it as input for a record of processing (GDPR Art. 30) and an "
            + "impact assessment (Art. 35). It is not legal advice and does not assess whether the processing is lawful.";

    public static StudyDossier Make(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var volume = StudyTraffic.Of(protocol);
        return new StudyDossier(
            StudyDossier.CurrentSchema,
            Notice,
            new DossierStudy(
                protocol.Study, protocol.Title, ProtocolEncoding.Hash(protocol), Or(subject.Purpose, "not stated yet; it is stated when "
                    + "the study is proposed, and hospitals approve it with the study"), protocol.Question,
                Or(subject.ProposedBy, "not proposed yet"), subject.Status,
                subject.WrittenAt.UtcDateTime.ToString("d MMMM yyyy, HH:mm 'UTC'")),
            RecipientTexts.CoordinatorSees(subject),
            DataTexts.Of(subject),
            DataTexts.People,
            MessageTexts.Of(subject, volume),
            StatementTexts.Of(subject),
            new DossierVolume(volume.ParameterCount, volume.MaxUpdateBytes, volume.UpdateCount, volume.BytesUp, volume.BytesDown)
            {
                Models =
                    protocol.Models?.Select(m => new DossierLine(m.Name, ModelWords.DescribeRelease(protocol.ForModel(m.Name)))).ToList(),
                Attempts = volume.Attempts,
                BytesUpInAllAttempts = volume.OverAllAttempts(volume.BytesUp),
                BytesDownInAllAttempts = volume.OverAllAttempts(volume.BytesDown),
            },
            [.. protocol.Sites.OrderBy(s => s.Id)
                .Select(s => new DossierSite(s.Id.Value, s.Name, s.Role == SiteRole.Train ? "trains and tests" : "tests only"))],
            ProtectionTexts.Of(subject),
            RetentionTexts.Of(subject),
            subject.Texts.ListRisks(subject),
            ArticleTexts.All,
            subject.Hospital is { } hospital ? Terms(hospital) : null)
        {
            Brief = StudyBrief.Of(subject),
            Summary = new DossierSummary(SummaryTexts.ListFacts(subject), SummaryTexts.LegalBases, RecipientTexts.Of(subject),
                SummaryTexts.ListRisks(subject)),
            Releases = [.. MessageTexts.ListReleases(subject)],
            Spending = subject.Texts.ListSpending(),
        };
    }

    private static DossierTerms Terms(DossierHospital hospital) => new(
        hospital.Site.Value,
        hospital.Coordinator,
        hospital.Cohort,
        hospital.Patients,
        hospital.Review,
        hospital.PolicyObjection is { } against ? $"its policy forbids this study: {against}" : hospital.BlockingReason is { } why
            ? $"does not work on this study: {why}" : "approved; this hospital works on the study",
        hospital.Worker,
        PolicyTerms.Of(hospital.Policy));

    private static string Or(string text, string otherwise) => text.Length > 0 ? text : otherwise;
}
