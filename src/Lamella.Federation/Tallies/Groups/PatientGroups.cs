namespace Lamella.Federation;

/// <summary>Says which groups of patients a study sums under masks, and which hospitals have patients in each (ADR 52).</summary>
internal sealed class PatientGroups
{
    private readonly StudyProtocol study;

    public PatientGroups(StudyProtocol study)
    {
        this.study = study;
        HeldOut = [.. study.Sites.Select(FindHeldOut).OfType<PatientGroup>().Distinct().OrderDescending()];
    }

    /// <summary>Gets the groups that test the released model, the strictest test first.</summary>
    public ImmutableArray<PatientGroup> HeldOut { get; }

    /// <summary>Gets the group of the study's main hospitals. A validation develops nothing.</summary>
    public PatientGroup Main => study.IsEvaluation ? PatientGroup.External : PatientGroup.Development;

    /// <summary>Gets the held-out groups beside the main one.</summary>
    public ImmutableArray<PatientGroup> Further => HeldOut.Remove(Main);

    /// <summary>Finds the group of a hospital's held-out patients; null if it has none in a masked sum.</summary>
    public PatientGroup? FindHeldOut(SiteSpec site)
    {
        if (study.Analyses is not { IsFull: true })
            return null;
        if (study.Split is CrossValidation split && split.HasTestSetAt(site.Id))
            return PatientGroup.TestSet;
        return site.Role == SiteRole.External ? PatientGroup.External : null;
    }

    /// <summary>Lists the hospitals that may have patients in a group. Only they add noise to its totals.</summary>
    public ImmutableArray<SiteId> ListSites(PatientGroup group)
    {
        if (group == Main)
            return study.MainSites;
        return [.. study.Sites.Where(site => FindHeldOut(site) == group).Select(site => site.Id).Order()];
    }
}
