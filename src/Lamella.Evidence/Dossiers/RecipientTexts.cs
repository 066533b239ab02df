namespace Lamella.Evidence;

/// <summary>Describes who sees what of a hospital's data.</summary>
internal static class RecipientTexts
{
    /// <summary>Gets what the coordinator sees of one hospital.</summary>
    public static string CoordinatorSees(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var seen = protocol.IsEvaluation
            ? $"Nothing is trained. Hospitals test the finished model {Readable.Hash(protocol.Start!.Model)}, and the coordinator sees "
                + "the results that they sign."
            : $"{DescribeMasks(subject)} {DescribeNoise(protocol)}";
        if (!protocol.IsEvaluation && HeldOutTexts.OnlyTallies(subject))
            seen = protocol.Plan.CoversAll
                ? "This hospital does not train. It tests the model of the others, and sends only sums with the noise of the guarantee."
                : "This hospital does not train. It tests the models of the others, and the coordinator sees the results that it signs.";
        return $"{seen} {HeldOutTexts.DescribeMasks(subject)}".TrimEnd();
    }

    /// <summary>Describes who can read updates, and on what condition.</summary>
    public static string DescribeMasks(DossierSubject subject)
    {
        var seen = Disclosure.Describe(subject.Protocol, Disclosure.ForEveryone);
        return $"{char.ToUpperInvariant(seen[0])}{seen[1..]}." + (!subject.Protocol.Plan.Sum.HidesHospitals ? ""
            : subject.Hospital?.History is { UnconfirmedSites.IsEmpty: true } ? " This hospital has confirmed the keys of all the others."
            : " This holds if the coordinator has invented no hospital and replaced no key.");
    }

    /// <summary>Lists each party with what it sees.</summary>
    public static IReadOnlyList<DossierLine> Of(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        return
        [
            new("Only the hospital",
                "Slides, tables, outcomes and patient ids. No message contains them, but see the risks for what can be computed."),
            new("The coordinator", CoordinatorSees(subject)),
            .. protocol.IsEvaluation || HeldOutTexts.OnlyTallies(subject) ? []
                : (DossierLine[])[new("The other hospitals", DescribePartners(protocol))],
            new("All members", AuditTexts.DescribeUnmasked(protocol)),
            .. protocol.IsEvaluation ? [] : (DossierLine[])
                [new("Whoever gets the model", "Its weights and the study's report. The coordinator can pass both on."
                    + (!protocol.NeedsSums ? "" : " The sums that scale inputs stay with the members; the model has them only with noise.")
                    + (protocol.Plan.CountsCodes ? " The report describes all hospitals' patients together, from "
                        + "perturbed sums: shares of codes and of missing values, means and standard deviations." : ""))],
        ];
    }

    private static string DescribeNoise(StudyProtocol protocol) =>
        protocol.Plan.Guarantee is not null ? "Noise hides single training patients (differential privacy)."
        : protocol.Plan.PerturbsGradients
            ? "The sums of regressions are perturbed, which makes it harder to compute single patients but is no guarantee."
        : "No noise is added to hide single patients.";

    private static string DescribePartners(StudyProtocol protocol) => protocol.MainSites.Length switch
    {
        <= 2 when protocol.Plan.CoversAll => "They may read this hospital's sums, which therefore have all the noise of the guarantee.",
        _ when protocol.Plan.CoversAll => "The same sums. Hospitals that cooperate can subtract their own parts and their own noise. The "
            + "guarantee allows for half of them doing so.",
        1 when protocol.Plan.HasFullTally => "The final model, and the training hospital's totals for the report, with noise.",
        1 => "The final model.",
        2 when protocol.Plan.HasFullTally => "Masks hide a hospital's sums from the server, but not from the other training hospital. "
            + "Each therefore adds the full noise, and the trial attack and the policy's minimum of patients apply to it alone.",
        2 => "The model of every round. Each of the two training hospitals can work out the other's updates.",
        _ when !protocol.Plan.Sum.HidesHospitals => "The model of every round. All others together can work out one hospital's updates.",
        _ => "The same sums. Hospitals that cooperate can subtract their own parts; this hospital's part stays mixed with the rest, "
            + "unless all others cooperate. Comparing sums with and without a hospital shows its approximate totals.",
    };
}
