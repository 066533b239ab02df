namespace Lamella.Evidence;

/// <summary>
/// Writes the first page that a data steward reads, for dossier, console and terminal alike. It has at most 400 words beside the
/// purpose, so it cuts off long lists, and has nothing that grows with the hospital's history.
/// </summary>
internal sealed class StudyBrief(StudyProtocol protocol, SiteId site, HospitalSituation situation)
{
    /// <summary>The numbers of variables, and of other hospitals, that are named.</summary>
    private const int MaxVariables = 12, MaxPartners = 5;

    private readonly RecipeTexts texts = protocol.GetTexts(site);

    /// <summary>Gets what the check with the hospital's data has found; null before it.</summary>
    public HospitalTrial? Trial { get; init; }

    /// <summary>Gets what the steward approves; empty before the study is proposed.</summary>
    public string Purpose { get; init; } = "";

    public string Patients { get; init; } = "The patients whom the hospital chooses";

    /// <summary>Gets whether the hospital's policy rules out an approval.</summary>
    public bool IsForbidden { get; init; }

    /// <inheritdoc cref="DossierHospital.OffersOwnModel"/>
    public bool OffersOwnModel { get; init; }

    /// <summary>Writes the first page of a dossier. A general dossier gets that of a hospital that trains, if any does.</summary>
    public static DossierBrief Of(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        if (subject.Hospital is { } hospital)
            return Of(protocol, subject.Purpose, hospital);
        var typical = protocol.MainSites.FirstOrDefault(protocol.Sites[0].Id);
        return new StudyBrief(protocol, typical, new HospitalSituation()) { Purpose = subject.Purpose }.Write();
    }

    public static DossierBrief Of(StudyProtocol protocol, string purpose, DossierHospital hospital)
    {
        var brief = new StudyBrief(protocol, hospital.Site, hospital.Situation)
        {
            Purpose = purpose,
            Trial = hospital.Trial,
            Patients = hospital.PatientsInAll ?? hospital.Patients,
            OffersOwnModel = hospital.OffersOwnModel,
            IsForbidden = hospital.PolicyObjection is not null,
        };
        return brief.Write();
    }

    public DossierBrief Write()
    {
        var risk = texts.FindMainRisk(site, Trial, situation);
        List<DossierLine> lines =
        [
            new("What is asked", DescribeRequest()),
            new("Which data", DescribeData()),
            new("What leaves", DescribeReleases()),
            new("What members can learn", string.Join(' ', texts.SummariseMembers(site, Trial?.Membership, situation))),
            new("What holders of the model can learn", DescribeModel()),
            new("What you can choose", DescribeChoices(risk)),
        ];
        if (Purpose.Length > 0)
            lines.Insert(0, new("Purpose", Purpose));
        var heading = risk.IsGrave ? "Grave risk" : "Main risk";
        return new DossierBrief(new DossierLine(heading, risk.Words), risk.IsGrave, lines);
    }

    private string DescribeRequest()
    {
        var work = texts.Trains(site) ? "train and test" : "test";
        var models = protocol.Models is null ? "a model that predicts" : "models that predict";
        var outcome = protocol.Task is SurvivalTask ? "survival" : protocol.Task.OutcomeVariables[0];
        var others = protocol.Sites.Where(other => other.Id != site).Select(other => other.Id.Value).ToList();
        var partners = others.Count == 0 ? "" : $", with {ReportFormat.List(CutOff(others, MaxPartners))}";
        return $"To {work} {models} {outcome}{partners}. {UpdateWords.Summarise(protocol)}".TrimEnd();
    }

    private string DescribeData()
    {
        var read = CutOff([.. protocol.Dictionary.Select(variable => variable.Name)], MaxVariables);
        if (protocol.Inputs.Bags is not null)
            read.Add("features from slides");
        return $"{Patients}: {ReportFormat.List(read)}.";
    }

    private static List<string> CutOff(List<string> names, int most) =>
        names.Count <= most ? names : [.. names.Take(most - 1), $"{names.Count - most + 1} more"];

    private string DescribeReleases()
    {
        var usual = $"{texts.SummariseReleases(site)} Slides, tables and patients' ids stay here.";
        return OffersOwnModel ? $"{usual} {OwnModelTexts.Offer}" : usual;
    }

    private string DescribeModel() => texts.Trains(site)
        ? texts.SummariseModel(Trial?.Membership)
        : "This study trains no model on this hospital's patients. The model's description can state its accuracy on them.";

    private string DescribeChoices(MainRisk risk)
    {
        var choices = IsForbidden
            ? "This hospital's policy forbids the study. Ask for a change, or reject it."
            : $"{texts.NameBasisOfApproval()} Approve, ask for a change, or reject. "
                + "You can revoke later, but finished models and results stay.";
        return $"{choices} {risk.Alternative}".Trim();
    }
}
