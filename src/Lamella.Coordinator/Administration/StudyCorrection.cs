namespace Lamella.Coordinator;

/// <summary>Checks that a protocol can replace a proposal, as its next version.</summary>
internal static class StudyCorrection
{
    /// <returns>The protocol to propose.</returns>
    /// <exception cref="LamellaException">Nothing differs, or the study has ended or was replaced by another version.</exception>
    public static StudyProtocol Prepare(FederationState state, StudyState replaced, StudyProtocol protocol, string purpose)
    {
        var title = $"\u201C{replaced.Protocol.Title}\u201D";
        if (state.FindNextVersion(replaced) is { } next)
        {
            // A repeated request completes one that was interrupted.
            if (IsSame(next, protocol with { Study = next.Protocol.Study }, purpose))
                return next.Protocol;
            throw Refuse($"{title} has a newer version already.", $"Correct that one: {Readable.Hash(next.Study)}.");
        }

        if (!state.StatusOf(replaced).IsOpen())
            throw Refuse($"{title} has ended, so it cannot be corrected.", "Propose a new study.");
        if (IsSame(replaced, protocol, purpose))
            throw Refuse("The new version does not differ from the present one.", "Change something first.");
        if (!state.Studies.ContainsKey(ProtocolEncoding.Hash(protocol)))
            return protocol;

        // A protocol's hash names its study. So a new purpose alone, or the return to an earlier version, needs another short name.
        return protocol with { Study = FreeName.Choose(protocol.Study, "", state.Studies.Values.Select(study => study.Protocol.Study)) };
    }

    private static bool IsSame(StudyState study, StudyProtocol protocol, string purpose) =>
        study.Study == ProtocolEncoding.Hash(protocol) && study.Proposal.Purpose == purpose;

    private static LamellaException Refuse(string fault, string remedy) =>
        new(ErrorCodes.RequestRefused, fault, $"Nothing was proposed. {remedy}");
}
