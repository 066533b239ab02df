namespace Lamella.Evidence;

/// <summary>Describes the risks that remain when all protections work (docs/explanations/threat-model.md).</summary>
internal static class RiskTexts
{
    /// <summary>Lists the remaining risks of a study.</summary>
    public static IReadOnlyList<DossierLine> Of(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var training = protocol.Sites.Count(s => s.Role == SiteRole.Train);
        var risks = protocol.Plan.CoversAll ? CoveredTexts.ListRisks(subject) : OfFiles(subject);
        if (UpdateWords.Describe(protocol) is { } update)
            risks.Add(new DossierLine("The study follows an earlier one", update));
        risks.AddRange(
        [
            new("Names of staff are shared", "The ledger permanently records the names and roles of those who approve, reject or revoke."),
            new("A study can ask too much", "The coordinator proposes protocols and admits sites, and may run some sites itself. The "
                + "hospital sees the purpose, the protocol and the sites' names, but cannot verify who runs a site."),
        ]);
        if (!protocol.Plan.CoversAll)
            risks.Add(new DossierLine("A withheld result may be calculated from others", "This is possible if the result over all "
                + "hospitals and those of all other hospitals are known."));
        if (protocol.Reporting.TileCategories is not null)
            risks.Add(new DossierLine("Counts of tissue are shared", "If pathologists at the hospital name the tissue of tiles, counts "
                + "leave once a data steward has signed them. Counts of fewer patients than the smallest cell are "
                + "rounded. Together with those of a second study, counts could tell one "
                + "patient's tissue, so each patient is counted for one study only. All stay in every copy of the ledger."));
        if (protocol.Plan.CoversAll)
            return risks;
        risks.Add(new DossierLine("The number of test patients is shared", "Each result states on how many patients it rests, whatever the "
            + "hospital's policy says about counts."));
        if (training == 2 && !HeldOutTexts.OnlyTallies(subject))
            risks.Insert(2, new DossierLine("The other hospital can work out this one's updates", "With two training sites, each can "
                + "compute the other's update from its own update and the federated models before and after."
                + DescribeRareCodes(protocol)));
        if (protocol.Reporting.MinimumCell <= 1)
            risks.Insert(2, new DossierLine("A result may describe a single patient", "The protocol sets no smallest cell."));
        return risks;
    }

    /// <summary>Describes whether patients' rows can be computed from what leaves the hospital.</summary>
    public static string DescribeRows(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        if (protocol.Plan.Guarantee is not null)
            return "The noise bounds what any attack learns from the updates, whichever model the coordinator sends.";
        var trial = subject.Hospital?.Leak ?? "Each training hospital attacks its own updates before it approves; a better attack may "
            + "find more.";
        return trial + (!protocol.Plan.Sum.HidesHospitals
            ? " The hospital must trust the coordinator's staff not to try, or reject the study."
            : !protocol.Plan.HasNetwork
                ? " A coordinator that chooses the model can extract patients from sums; in a regression it needs a hospital's help."
                : " A coordinator that chooses the weights of a network can extract patients from sums, and no hospital would notice.");
    }

    /// <summary>Describes whether an attacker can tell that a patient took part.</summary>
    public static string DescribeMembership(DossierSubject subject) =>
        string.Join(' ', AuditTexts.DescribeMembership(subject.Protocol, subject.Hospital?.Membership, isOneHospital: true));

    /// <summary>Describes whether an attacker can read a training patient's outcome.</summary>
    public static string DescribeOutcomes(DossierSubject subject) => subject.Protocol.Plan.Guarantee is not null
        ? "The noise bounds this too, as it does every change of one patient's record."
        : AuditTexts.DescribeOutcomes(subject.Hospital?.Membership) ?? "Whoever holds a patient's predictors may be able to read the "
            + "outcome from the sums. Each training hospital measures this before it approves.";

    /// <summary>Says what hides the patients of a small hospital, where the policy counts those in the sum or is unknown.</summary>
    public static DossierLine[] OfSmallHospitals(DossierSubject subject) =>
        subject.Protocol.Plan is not { Sum.MinSites: >= SecureAggregationSpec.UsualMinSites, Protection: Protection.Perturbation }
        || (subject.Hospital is { } hospital ? hospital.Policy.MinOwnPatients is null : !subject.Protocol.Plan.HasTotals) ? [] :
        [
            new("A small hospital relies on the others", "With updates.minimumOwnPatients in its policy, a hospital trains even on a few "
                + "patients, whose values could be computed from its update alone. Only the other hospitals' patients hide them. So "
                + "those hospitals must be real and must not cooperate with the coordinator, and the coordinator must not compare "
                + "sums with and without the hospital."),
        ];

    private static List<DossierLine> OfFiles(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        return protocol.IsEvaluation || HeldOutTexts.OnlyTallies(subject) ?
        [
            new("Results can reveal a patient's outcome", "Someone who chooses the model can make its results depend on one patient whose "
                + "values they know. The smallest cell counts patients of an outcome, and does not prevent this. Approve models of "
                + "known origin, and ask for the passport."),
            .. OfTotals(subject),
        ] :
        [
            new("An update can contain a patient's values", DescribeRows(subject)),
            new("The final model may reveal who it was trained on", DescribeMembership(subject)),
            new("Updates may reveal a patient's outcome", DescribeOutcomes(subject)),
            .. protocol.Plan.Sum.HidesHospitals ? OfMasks(protocol) : [],
            .. OfSmallHospitals(subject),
            .. OfTotals(subject),
            new("Patient counts are shared",
                $"Each update states its number of training patients{(protocol.Plan.RoundsCounts ? " (with noise)" : "")}, whatever the "
                + "smallest cell and the hospital's policy say, because training needs that number. "
                + "An approval states the number only if the hospital's policy shares counts; otherwise it states a rounded limit."),
            new("The training program could hide data in weights", "The hospital can protect itself by building the program from source."),
            new("Network traffic reveals activity", "Someone who observes the network sees when a hospital trains "
                + "and how large the model is."),
        ];
    }

    private static string DescribeRareCodes(StudyProtocol protocol) => protocol.Plan is { CountsCodes: true, CommonCode: not null }
        ? " A code stays in the model if it is common at the other hospital. If few patients have it here, the other hospital may read "
            + "their outcomes from its sums."
        : "";

    private static DossierLine[] OfTotals(DossierSubject subject)
    {
        if (!TallyTexts.AreRevealing(subject.Protocol))
            return [];
        return [new("The report's totals carry no guarantee", TallyTexts.DescribeRisk(subject))];
    }

    private static IEnumerable<DossierLine> OfMasks(StudyProtocol protocol) =>
    [
        new("Hospitals that cooperate see more", "They can subtract their own parts from a sum. This hospital's part stays mixed with "
            + "those of the rest; if all others cooperate, they read it."),
        new("Sums with and without a hospital reveal its totals", "This is possible when a hospital drops out, which the coordinator can "
            + "feign, or across studies. The totals are approximate where there is noise"
            + $"{(protocol.NeedsSums && protocol.Inputs.HasExactSums ? "; sums that scale inputs are exact" : "")}. One approval "
            + $"covers {protocol.Plan.Sum.Attempts} attempts, of which one may have fewer hospitals."),
        new("Accuracy figures are not masked", "Each hospital's figures on the model's accuracy leave under its name, without noise. "
            + "Figures from before and after a withdrawal of consent can reveal that patient's outcome."),
        new("A hospital can spoil the model unnoticed", "Masks also hide a manipulated update."),
    ];
}
