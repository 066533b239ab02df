namespace Lamella.Evidence;

/// <summary>Lists what protects a study's data, and whether it is on.</summary>
internal static class ProtectionTexts
{
    public const string On = "on", Off = "off", None = "none", ByHospital = "hospital";

    /// <summary>Lists all protections, including those that Lamella lacks.</summary>
    public static IReadOnlyList<DossierProtection> Of(DossierSubject subject)
    {
        var work = HeldOutTexts.OnlyTests(subject) ? "Testing" : "Training";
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
            DescribeCell(subject),
            new("Two people approve", subject.Hospital is null ? ByHospital : subject.Hospital.Policy.RequiredApprovers > 1 ? On : Off,
                "The hospital's policy can require that a second person approves."),
            new("Purging", subject.Hospital is null ? ByHospital : subject.Hospital.Policy.RetentionDays is null ? Off : On,
                "The site can delete a study's files automatically, a set number of days after its end. A person can delete them at any "
                    + "time after the end."),
            .. subject.Texts.ListProtections(subject),
            new("Encryption at rest", None, "Not available. Only the owner's account can read the folders; use the operating "
                + "system to encrypt the disks."),
        ];
    }

    /// <summary>Lists how a hospital's files are combined with those of the others.</summary>
    public static IEnumerable<DossierProtection> ListOfMasks(DossierSubject subject)
    {
        if (HeldOutTexts.OnlyTests(subject))
            return [new("Secure aggregation", HeldOutTexts.IsAlone(subject) ? Off : On, HeldOutTexts.DescribeMasks(subject))];
        var masks = RecipientTexts.DescribeMasks(subject);
        if (!subject.Protocol.Plan.Sum.HidesHospitals)
            return [new("Secure aggregation", Off, masks)];
        return [new("Secure aggregation", On, masks), ConfirmedKeys(subject.Hospital?.History)];
    }

    private static DossierProtection DescribeCell(DossierSubject subject)
    {
        const string Name = "Smallest cell";
        var cell = subject.Protocol.Reporting.MinimumCell;
        if (cell <= 1)
            return new(Name, Off, "The protocol does not withhold results on few patients.");
        return new(Name, On, subject.Texts.DescribeSmallestCell(cell));
    }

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
}
