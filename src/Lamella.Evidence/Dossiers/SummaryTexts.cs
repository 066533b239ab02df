namespace Lamella.Evidence;

/// <summary>Describes a study on the pages that are signed. Long lists are cut, so that they fit.</summary>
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
        var risks = subject.Texts.ListMainRisks(subject).ToList();
        if (subject.Hospital is { } hospital)
            risks.AddRange(subject.Texts.ListConditions(hospital.Site, hospital.Situation));
        if (subject.Hospital?.PolicyObjection is { } objection)
            risks.Add(new("The hospital's policy", $"It forbids this study: {objection}"));
        return risks;
    }

    /// <summary>Lists what the hospital's other studies add; empty if they are unknown.</summary>
    /// <param name="use">A sentence on what this study takes of the privacy budget.</param>
    public static IEnumerable<DossierLine> ListHistory(DossierSubject subject, string use)
    {
        if (subject.Hospital is not { History: { } history, Policy: var policy })
            yield break;

        var spent = history.SpentEpsilon > 0 ? $"up to {history.SpentEpsilon:0.##}" : "nothing";
        yield return new("Privacy budget",
            $"The policy lets studies with noise spend epsilon {policy.Budget:0.##} of each patient; {spent} is spent. {use}");
        yield return new("Other studies without noise", history.StudiesWithoutNoise.IsEmpty ? "This hospital has trained in none."
            : $"{List(history.StudiesWithoutNoise)}. No guarantee covers what they reveal.");
        if (subject.Protocol.Plan.Protection == Protection.Perturbation)
            yield return new("Earlier attempts", (history.EarlierAttempts == 0 ? "None" : $"Up to {history.EarlierAttempts}")
                + " in masked studies on an outcome of this name. Each repetition on the same patients weakens the perturbation.");
    }

    /// <summary>Joins the first few names, and counts the rest.</summary>
    public static string List(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(MaxNames)) + (names.Count > MaxNames ? $" and {names.Count - MaxNames:N0} more" : "");
}
