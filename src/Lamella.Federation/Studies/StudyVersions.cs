namespace Lamella.Federation;

/// <summary>Links the versions of a proposal. Each is a study with its own hash and signatures, and cancels the last.</summary>
/// <remarks>
/// Keeping signatures across a small change would let the coordinator decide what is small. Each site finds the differences itself,
/// because a researcher's list could omit one.
/// </remarks>
internal static class StudyVersions
{
    /// <summary>Lists the earlier versions of a study, the newest first.</summary>
    public static List<StudyState> ListEarlierVersions(this FederationState state, StudyState study)
    {
        List<StudyState> versions = [study];

        // The coordinator writes these links, so a site does not rely on their being valid.
        while (state.Studies.GetValueOrDefault(versions[^1].Proposal.Replaces ?? "") is { } earlier
            && versions.TrueForAll(known => known.Study != earlier.Study))
        {
            versions.Add(earlier);
        }

        return versions[1..];
    }

    /// <summary>Finds the version that has replaced a study; null for none.</summary>
    public static StudyState? FindNextVersion(this FederationState state, StudyState study) =>
        state.Studies.Values.FirstOrDefault(other => other.Proposal.Replaces == study.Study);
}
