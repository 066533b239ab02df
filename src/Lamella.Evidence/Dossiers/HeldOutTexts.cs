namespace Lamella.Evidence;

/// <summary>Describes what leaves a hospital about patients who only test a model.</summary>
internal static class HeldOutTexts
{
    /// <summary>Gets whether a dossier is about hospitals that send totals, but never a model update.</summary>
    public static bool OnlyTests(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var isExternal = subject.Hospital is { } hospital && !protocol.MainSites.Contains(hospital.Site);
        return protocol.IsEvaluation || isExternal;
    }

    /// <summary>Says who can read the totals of each held-out group that the dossier's hospitals are in; empty without any.</summary>
    public static string DescribeMasks(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var groups = protocol.Plan.Groups;
        var own = groups.HeldOut.Where(group => subject.Hospital is null || groups.ListSites(group).Contains(subject.Hospital.Site));
        var clauses = own.Select(group => Disclosure.DescribeHeldOut(protocol, group));
        return string.Join(' ', clauses.Select(clause => $"{ReportFormat.Capital(clause)}."));
    }

    /// <summary>Describes the message with the totals of a hospital that does not train.</summary>
    public static UpdateMessage DescribeUpdate(DossierSubject subject)
    {
        var noise = Disclosure.NameNoise(subject.Protocol, PatientGroup.External);
        var protection = IsAlone(subject) ? $"{noise}. All members can read them" : $"{noise} and masks";
        var recipient = IsAlone(subject)
            ? "the coordinator; the totals reach all members through the ledger"
            : "the coordinator and the study's other hospitals";
        var whatFor = $"Sends counts and sums over the tested patients, with {protection}. It changes no model.";
        return new(whatFor, recipient, $"counts and sums, with {noise}");
    }

    /// <summary>Lists what a steward approves about held-out patients: what hers reveal, and who gets a model of her patients.</summary>
    public static IEnumerable<DossierLine> ListConditions(StudyProtocol protocol, SiteId site)
    {
        var groups = protocol.Plan.Groups;
        if (groups.HeldOut.Any(group => groups.ListSites(group).Contains(site)))
        {
            yield return new("Patients who only test", $"They get exact totals. A member who holds their {protocol.Inputs.Name} knows "
                + "their scores, and can then infer their outcomes from these totals. Your approval accepts that for this study.");
        }

        if (protocol.ExternalPrivacy is null || !protocol.MainSites.Contains(site))
            yield break;

        var testers = groups.ListSites(PatientGroup.External).Select(tester => tester.Value).ToList();
        yield return new("Who gets the models", $"Your approval lets {ReportFormat.List(testers)} receive the models, to test them. These "
            + "hospitals need not have signed the agreement, and a model can reveal its training patients.");
    }

    /// <summary>Gets whether a dossier's hospital is the only one in its group.</summary>
    public static bool IsAlone(DossierSubject subject) => IsAlone(subject.Protocol, subject.Hospital?.Site);

    /// <summary>Gets whether a hospital is the only one in its group, so that the group's totals are its own.</summary>
    /// <param name="site">The hospital; null for any of the study's main hospitals.</param>
    public static bool IsAlone(StudyProtocol protocol, SiteId? site)
    {
        if (site is not { } id || protocol.MainSites.Contains(id))
            return protocol.MainSites.Length == 1 && NoiseShares.EachAddsAll(protocol);
        var groups = protocol.Plan.Groups;
        return groups.HeldOut.Any(group => groups.ListSites(group).SequenceEqual([id]));
    }
}
