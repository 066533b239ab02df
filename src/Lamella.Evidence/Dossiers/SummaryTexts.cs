namespace Lamella.Evidence;

/// <summary>Describes a study on the two pages that are signed. Long lists are cut, so that they fit.</summary>
internal static class SummaryTexts
{
    private const int MaxNames = 8;

    /// <summary>Gets the legal bases on which hospitals usually rely for research.</summary>
    public static IReadOnlyList<DossierLine> LegalBases { get; } =
    [
        new("Consent", "Art. 6(1)(a) with Art. 9(2)(a)"),
        new("Research as a task in the public interest", "Art. 6(1)(e) with Art. 9(2)(j), Art. 89(1) and national law"),
        new("Research as a legitimate interest", "Art. 6(1)(f) with Art. 9(2)(j), Art. 89(1) and national law"),
    ];

    /// <summary>Lists purpose, hospitals, patients, data and period.</summary>
    public static IReadOnlyList<DossierLine> ListFacts(DossierSubject subject)
    {
        var (protocol, hospital) = (subject.Protocol, subject.Hospital);
        return
        [
            new("Purpose", subject.Purpose.Length > 0 ? subject.Purpose : "Not stated yet."),
            new("Hospitals", List([.. protocol.Sites.OrderBy(s => s.Id).Select(s => s.Name.Length > 0 ? s.Name : s.Id.Value)])
                + (hospital is null ? "" : $". Coordinator: {hospital.Coordinator}")),
            new("Patients", (hospital is null ? "Each hospital chooses a cohort; its own dossier has the numbers."
                    : $"Cohort '{hospital.Cohort}', {hospital.Patients}.")
                + (protocol.Include is { } criteria ? $" Included: {List([.. criteria.Select(c => c.Describe())])}." : "")),
            new("Health data", $"Outcome: {string.Join(", ", protocol.Task.OutcomeVariables)}. Predictors: "
                + List(protocol.Inputs.Bags is null ? protocol.Inputs.Clinical : ["features of slides", .. protocol.Inputs.Clinical])
                + "."),
            new("Period", "From the approval until the study ends, the approval expires or the hospital revokes it. The study's files at "
                + "the hospital are deleted " + (hospital is null ? "as its policy says."
                    : hospital.Policy.RetentionDays is { } days ? $"{days} days after the end." : "when a person purges them.")
                + " Finished models stay, also after a withdrawal of consent."),
            hospital is null ? new("Protocol", ProtocolEncoding.Hash(protocol)) : new("Review to approve", hospital.Review),
        ];
    }

    /// <summary>Lists what the trial attacks found, and what the hospital's other studies add.</summary>
    public static IReadOnlyList<DossierLine> ListRisks(DossierSubject subject)
    {
        var (protocol, hospital) = (subject.Protocol, subject.Hospital);
        var trains = !protocol.IsEvaluation && (hospital is null || protocol.MainSites.Contains(hospital.Site));
        List<DossierLine> risks = !trains ? [new("Training", "No model is trained on the hospital's patients.")] :
        [
            new("Can a patient's data be computed?", RiskTexts.DescribeRows(subject)),
            new("Can an attacker tell who took part?", RiskTexts.DescribeMembership(subject)),
            new("Can an attacker read outcomes?", RiskTexts.DescribeOutcomes(subject)),
        ];
        var isCovered = protocol.Plan.CoversAll;
        if (isCovered && !trains)
            risks.Add(new("Can an attacker tell who took part?", RiskTexts.DescribeMembership(subject)));
        risks.Add(new("Can results reveal a patient?", (isCovered ? "" : "Yes. ") + TallyTexts.SummariseRisk(protocol, hospital?.Site)));
        if (isCovered)
            risks.Add(new("What is not covered?", CoveredTexts.Outside));
        if ((trains || isCovered) && hospital?.History is { } history)
            risks.AddRange(DescribeHistory(protocol, hospital.Policy, history));
        if (hospital?.PolicyObjection is { } objection)
            risks.Add(new("The hospital's policy", $"It forbids this study: {objection}"));
        return risks;
    }

    private static IEnumerable<DossierLine> DescribeHistory(StudyProtocol protocol, SitePolicy policy, DossierHistory history)
    {
        yield return new("Privacy budget", $"The policy lets studies with noise spend epsilon {policy.Budget:0.##} of each patient; "
            + (history.SpentEpsilon > 0 ? $"up to {history.SpentEpsilon:0.##} is spent. " : "nothing is spent. ")
            + (protocol.Plan.Guarantee is { } privacy
                ? $"This study has epsilon {privacy.Epsilon:0.##}; several studies together cost less than the sum of their epsilons."
                : "This study has no such noise, so the budget does not cover it."));
        yield return new("Other studies without noise", history.StudiesWithoutNoise.IsEmpty ? "None in this federation's ledger."
            : $"{List(history.StudiesWithoutNoise)}. No guarantee covers what they reveal.");
        if (protocol.Plan.Protection == Protection.Perturbation)
            yield return new("Earlier attempts", (history.EarlierAttempts == 0 ? "None" : $"Up to {history.EarlierAttempts}")
                + " in masked studies on an outcome of this name. Each repetition on the same patients weakens the perturbation.");
    }

    private static string List(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(MaxNames)) + (names.Count > MaxNames ? $" and {names.Count - MaxNames:N0} more" : "");
}
