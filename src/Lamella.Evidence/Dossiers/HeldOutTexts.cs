namespace Lamella.Evidence;

/// <summary>Describes what leaves a hospital about patients who only test a model, in studies that sum them under masks.</summary>
internal static class HeldOutTexts
{
    /// <summary>Gets whether a dossier is about hospitals that send totals, but never a model update.</summary>
    public static bool OnlyTallies(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var isExternal = subject.Hospital is { } hospital && !protocol.MainSites.Contains(hospital.Site);
        return protocol.Plan.HasFullTally && (protocol.IsEvaluation || isExternal);
    }

    /// <summary>Says who can read the totals of each held-out group; empty without any.</summary>
    public static string DescribeMasks(StudyProtocol protocol)
    {
        var clauses = protocol.Plan.Groups.HeldOut.Select(group => Disclosure.DescribeHeldOut(protocol, group));
        return string.Join(' ', clauses.Select(clause => $"{ReportFormat.Capital(clause)}."));
    }

    /// <summary>Gets whether masks mix the totals of a dossier's hospital with those of others. In a validation, all are alike.</summary>
    public static bool AreMixed(DossierSubject subject)
    {
        var groups = subject.Protocol.Plan.Groups;
        var site = subject.Protocol.Sites.First(spec => subject.Hospital is null || spec.Id == subject.Hospital.Site);
        return groups.FindHeldOut(site) is { } group && groups.ListSites(group).Length > 1;
    }
}
