namespace Lamella.Evidence;

/// <summary>Lists what protects a study's data, and whether it is on.</summary>
internal static class ProtectionTexts
{
    private const string On = "on", Off = "off", None = "none", ByHospital = "hospital";

    /// <summary>Lists all protections, including those that Lamella lacks.</summary>
    public static IReadOnlyList<DossierProtection> Of(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var work = protocol.IsEvaluation || HeldOutTexts.OnlyTallies(subject) ? "Testing" : "Training";
        var cell = protocol.Reporting.MinimumCell;
        return
        [
            new("Data stay at the hospital", On, "The program reads slides, tables, labels and ids at the hospital. "
                + "No message contains them."),
            new("Closed list of messages", On, "The site sends only declared kinds of message, each within its size limit. "
                + MessageTexts.Logging),
            new("Approval by the hospital", On, $"{work} starts only after a person at the hospital approves this protocol, by the hash "
                + "of what they read. They can revoke it at any time, with immediate effect."),
            new("The hospital's policy", On, "Rules that the hospital sets. The coordinator cannot override them, nor can a "
                + "person who approves studies."),
            new("Encrypted connection", On, "TLS 1.3, with a certificate on both sides. The site opens no network port."),
            new("Signed record", On, "A ledger of signed entries records every event. Each hospital keeps and checks its own copy."),
            new("Confined training", subject.Hospital is null ? ByHospital : subject.Hospital.IsConfined ? On : Off,
                subject.Hospital?.Worker ?? "If bubblewrap is installed at the hospital, training runs without network access and cannot "
                    + "read keys. To check: site status."),
            new("Smallest cell", cell > 1 ? On : Off, DescribeCell(protocol)),
            new("Two people approve", subject.Hospital is null ? ByHospital : subject.Hospital.Policy.RequiredApprovers > 1 ? On : Off,
                "The hospital's policy can require that a second person approves."),
            new("Purging", subject.Hospital is null ? ByHospital : subject.Hospital.Policy.RetentionDays is null ? Off : On,
                "The site can delete a study's files automatically, a set number of days after its end. A person can delete them at any "
                    + "time after the end."),
            .. OfFiles(subject),
            new("Differential privacy", protocol.Plan.Guarantee is null ? Off : On, protocol.Plan.Guarantee is { } privacy
                ? $"Each hospital adds noise (epsilon {Number(privacy.Epsilon)}, delta 0.00001). {Disclosure.DescribeGuarantee(protocol)}"
                : "Nothing bounds what can be learned about a single patient. A hospital's policy can demand such a guarantee."),
            new("Encryption at rest", None, "Not available. Only the owner's account can read the folders; use the operating "
                + "system to encrypt the disks."),
        ];
    }

    private static string DescribeCell(StudyProtocol protocol) => protocol.Reporting.MinimumCell switch
    {
        <= 1 => "The protocol does not withhold results on few patients.",
        var cell when protocol.Plan.CoversAll => "The report withholds a figure unless the noisy count of each class, or of the events, "
            + $"is clearly above {Number(cell)}. The sums leave however few the patients are; their noise protects them.",
        var cell => $"Results on fewer than {Number(cell)} patients of a class are withheld.",
    };

    private static DossierProtection KeptLayers(string[] kept) => new("Layers kept at the hospital", kept.Length == 0 ? Off : On,
        kept.Length == 0 ? "All layers of the model are exchanged." : $"These layers stay at the hospital: {string.Join(", ", kept)}.");

    private static IEnumerable<DossierProtection> OfFiles(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        if (!HeldOutTexts.OnlyTallies(subject))
            return protocol.IsEvaluation ? [] : OfTraining(subject, protocol);
        return
        [
            new("Secure aggregation", HeldOutTexts.IsAlone(subject) ? Off : On, HeldOutTexts.DescribeMasks(subject)),
            new("Noise on totals", On, TallyTexts.Describe(subject)),
        ];
    }

    /// <summary>Lists what protects the updates of a study that trains.</summary>
    private static IEnumerable<DossierProtection> OfTraining(DossierSubject subject, StudyProtocol protocol) =>
    [
        KeptLayers([.. protocol.EachModel().SelectMany(m => m.Training.KeepLocal).Distinct()]),
        new("Robust averaging", protocol.Aggregation is null ? Off : On, protocol.Aggregation switch
        {
            null => "A weighted mean, or the strategy's own rule. A manipulated update that looks plausible is not detected.",
            MedianSpec => "Each weight is the median of the hospitals' weights.",
            TrimmedMeanSpec t => $"The largest and smallest {Number(t.Trim * 100)} % of each weight are ignored.",
            KrumSpec => "Krum: only the updates closest to the others are used.",
            _ => "Large updates are scaled down to a maximum norm.",
        }),
        new("Secure aggregation", protocol.Plan.Sum.HidesHospitals ? On : Off, RecipientTexts.DescribeMasks(subject)),
        .. protocol.Plan.Sum.HidesHospitals || protocol.Plan.HasFullTally ? OfMasks(subject) : [],
    ];

    private static DossierProtection ConfirmedKeys(DossierHistory? history)
    {
        const string Name = "Confirmed keys";
        const string Words =
            "Hospitals confirm each other's keys at a meeting (site roll-call), so that the coordinator cannot pose as one of them.";
        if (history is null)
            return new(Name, ByHospital, Words);
        if (history.UnconfirmedSites.IsEmpty)
            return new(Name, On, Words);
        return new(Name, Off, $"{Words} Unconfirmed: {string.Join(", ", history.UnconfirmedSites)}.");
    }

    private static IEnumerable<DossierProtection> OfMasks(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        if (protocol.Plan.Sum.HidesHospitals)
            yield return ConfirmedKeys(subject.Hospital?.History);
        if (protocol.Plan.CountsCodes && protocol.MainSites.Length == 1)
            yield return new("Rare codes dropped", On, $"Regressions omit columns that fewer than about {RareCodes.MinCount} patients "
                + "have.");
        else if (protocol.Plan.CountsCodes)
            yield return new("Rare codes dropped", On, "Regressions omit columns that few patients of the whole federation have"
                + (protocol.Plan.CommonCode is not { } common ? ", or that only one hospital has."
                    : $". A column stays if about {common} patients of one hospital have it. If no other hospital has it, its sums "
                        + "describe that hospital's patients alone, despite the masks."));
        if (protocol.Analyses is not null)
            yield return new("Noise on totals", On, TallyTexts.Describe(subject));
        if (!protocol.Plan.RepeatsSteps)
            yield break;
        yield return new("Perturbation", protocol.Plan.PerturbsGradients ? On : Off, protocol.Plan.PerturbsGradients
            ? "In regressions each patient has a secret weight, and each sum of gradients a little noise. This hinders the known ways to "
                + "compute rows from sums. It is no guarantee."
            : "Regressions send exact sums of gradients, from which the rows of small groups can be computed.");
        yield return new("Steps repeated", On, "Each hospital repeats the coordinator's steps of a regression, and trains on no other "
            + (protocol.Analyses is null ? "model. The last step, which gives the model that is tested, is not repeated."
                : "model. It also repeats the last step, and each sum of the totals that the next one uses."));
    }

    private static string Number(double number) => number.ToString("#,0.##");
}
