namespace Lamella.Federation;

/// <summary>
/// A model without differential privacy can reveal its training patients. A hospital that tests it under the guarantee need not have signed
/// the agreement, so each training hospital approves it by name: in the model's own protocol, or later.
/// </summary>
internal static class RecipientRules
{
    /// <summary>Lists the approvals that a study still needs for the model that it starts from.</summary>
    public static IEnumerable<(StudyState Study, SiteId Trainer, SiteId Recipient)> ListMissing(FederationState state,
        StudyProtocol protocol)
    {
        if (protocol.ExternalPrivacy is null)
            return [];
        return from study in state.FindRuns(protocol.Start).Select(state.StudyOf).DistinctBy(study => study.Study)
               where RetiredStudies.FindPrivacy(study.Protocol) is null
               from recipient in protocol.Plan.Groups.ListSites(PatientGroup.External).Except(study.SummingSites)
               from trainer in study.TrainingSites
               where !study.Recipients.Contains((trainer, recipient))
               select (study, trainer, recipient);
    }

    /// <summary>Gets the reason to reject an approval; null if it is valid.</summary>
    public static string? GetRejectionReason(FederationState state, RecipientApproved approval)
    {
        if (state.Studies.GetValueOrDefault(approval.Study)?.TrainingSites.Contains(approval.Site) is not true)
            return "this hospital does not train in the study";
        if (!state.Sites.ContainsKey(approval.Recipient))
            return $"{approval.Recipient} is no member; the members are {string.Join(", ", state.Sites.Keys)}";
        return null;
    }
}
