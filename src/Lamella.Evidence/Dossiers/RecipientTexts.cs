namespace Lamella.Evidence;

/// <summary>Describes who sees what of a hospital's data.</summary>
internal static class RecipientTexts
{
    /// <summary>Gets what the coordinator sees of one hospital.</summary>
    public static string CoordinatorSees(DossierSubject subject)
    {
        var seen = subject.Texts.DescribeCoordinator(subject);
        return $"{seen} {HeldOutTexts.DescribeMasks(subject)}".TrimEnd();
    }

    /// <summary>Describes who can read updates, and on what condition.</summary>
    public static string DescribeMasks(DossierSubject subject)
    {
        var seen = Disclosure.Describe(subject.Protocol);
        return $"{char.ToUpperInvariant(seen[0])}{seen[1..]}." + (!subject.Protocol.Plan.Sum.HidesHospitals ? ""
            : subject.Hospital?.History is { UnconfirmedSites.IsEmpty: true } ? " This hospital has confirmed the keys of all the others."
            : " This holds if the coordinator has invented no hospital and replaced no key.");
    }

    /// <summary>Lists each party with what it sees.</summary>
    public static IReadOnlyList<DossierLine> Of(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var exposures = subject.Hospital is { } hospital ? subject.Texts.ListExposures(hospital.Situation) : [];
        List<DossierLine> lines =
        [
            new("Only the hospital", "The slides, the tables and the patients' ids. Others may still compute outcomes: see the risks."),
            new("The coordinator", CoordinatorSees(subject)),
        ];
        if (!HeldOutTexts.OnlyTests(subject))
            lines.Add(new("The other hospitals", subject.Texts.DescribePartners()));
        lines.Add(new("All members", string.Join(' ', exposures.Prepend(AuditTexts.DescribeUnmasked(protocol)))));
        if (subject.Texts.Trains(site: null))
            lines.Add(new("Whoever gets the model", DescribeModelAndReport(protocol)));
        return lines;
    }

    /// <summary>Names who receives a training hospital's masked files.</summary>
    public static string NameReadersOfSums(StudyProtocol protocol)
    {
        var occasion = protocol.Plan.HasRegression ? "in a regression and for the totals" : "for the totals";
        var readers = $"the coordinator; {occasion} also the other training hospitals";
        var hasTesters = protocol.Plan.Recipe.SummingSites.Length > protocol.MainSites.Length;
        return hasTesters ? $"{readers}; for the totals also the hospitals that only test" : readers;
    }

    private static string DescribeModelAndReport(StudyProtocol protocol)
    {
        var text = "Its weights and the study's report. Lamella cannot stop a member from passing them on.";
        if (protocol.NeedsSums)
            text += " The sums that scale inputs stay with the members; the model has them only with noise.";
        if (!protocol.Plan.CountsCodes)
            return text;
        return $"{text} The report describes all hospitals' patients together, from sums with {Disclosure.NameNoise(protocol)}: shares "
            + "of codes and of missing values, means and standard deviations.";
    }
}
