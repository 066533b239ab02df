namespace Lamella.Federation;

/// <summary>Says which groups of patients a study sums under masks, and which hospitals have patients in each.</summary>
/// <remarks>
/// A hospital that only tests joins the masks, because alone it would need the full noise and could not be small. It counts for no
/// quorum. A held-out group first sends its exact size, so that the limits for small groups do not depend on noise.
/// </remarks>
internal sealed class PatientGroups
{
    private readonly StudyProtocol study;

    public PatientGroups(StudyProtocol study)
    {
        this.study = study;
        var ofSites = study.Sites.Select(study.Plan.Recipe.FindHeldOut).OfType<PatientGroup>();
        var ofCohorts = study.AddedCohorts.Select(_ => PatientGroup.External);
        HeldOut = [.. ofSites.Union(ofCohorts).OrderDescending()];
    }

    /// <summary>Gets the groups that test the released model, the strictest test first.</summary>
    public ImmutableArray<PatientGroup> HeldOut { get; }

    /// <summary>Gets the group of the study's main hospitals. A validation develops nothing.</summary>
    public PatientGroup Main => study.IsEvaluation ? PatientGroup.External : PatientGroup.Development;

    /// <summary>Gets the held-out groups beside the main one.</summary>
    public ImmutableArray<PatientGroup> Further => HeldOut.Remove(Main);

    /// <summary>Gets all groups, the main one first.</summary>
    public ImmutableArray<PatientGroup> All => [Main, .. Further];

    /// <summary>Gets the groups that send exact totals. The others have the guarantee.</summary>
    public ImmutableArray<PatientGroup> Exact => All.RemoveAll(group => FindGuarantee(group) is not null);

    /// <summary>Finds the differential privacy of a group's patients; null for none.</summary>
    public PrivacySpec? FindGuarantee(PatientGroup group) =>
        study.Plan.Guarantee ?? (group == PatientGroup.External ? study.ExternalPrivacy : null);

    /// <summary>Lists the hospitals that may have patients in a group. Only they add noise to its totals.</summary>
    public ImmutableArray<SiteId> ListSites(PatientGroup group)
    {
        if (group == Main)
            return study.MainSites;
        if (group == PatientGroup.External && !study.AddedCohorts.IsEmpty)
            return study.AddedCohorts;
        if (group == PatientGroup.New)
            return study.Plan.Recipe.SummingSites.RemoveAll(site => study.Plan.FindGuarantee(site) is not null);
        return [.. study.Sites.Where(site => study.Plan.Recipe.FindHeldOut(site) == group).Select(site => site.Id).Order()];
    }
}
