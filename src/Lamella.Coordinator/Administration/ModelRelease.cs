namespace Lamella.Coordinator;

/// <summary>Records each model that the coordinator hands out, and keeps one researcher's model out of another's study.</summary>
internal sealed class ModelRelease(CoordinatorFolder folder, TimeProvider time)
{
    private readonly ActivityFile downloads = new(folder.Downloads);

    /// <summary>Gets whether differential privacy covers a study's models. Nothing vouches for a retired recipe.</summary>
    public static bool HasGuarantee(StudyState study) => !study.IsRetired && study.Plan.Recipe.CoversModels;

    /// <summary>Creates the error for a person who asks for a model that has no differential privacy, and is not hers.</summary>
    public static LamellaException Refuse(string study, string proposer) => new(ErrorCodes.RoleMissing,
        $"The model of study {study} has no differential privacy. It goes only to {proposer}, who proposed it, and to its hospitals.",
        $"Ask {proposer}.");

    /// <summary>
    /// Refuses a console's user a study that starts from another's model, which its hospitals and its proposer would then get. Whoever
    /// can use the coordinator's folder has all models anyway.
    /// </summary>
    public static void RequireOwnStart(FederationState state, StudyProtocol protocol, string person, string account)
    {
        if (protocol.Start is not { } start || !account.StartsWith($"{GuestSocket.Console}:", StringComparison.Ordinal))
            return;
        var runs = state.Runs.Values.Where(run => run.Model == start.Model);
        var first = runs.Select(run => state.StudyOf(run.Run)).MinBy(study => study.ProposedAt);
        if (first is null || HasGuarantee(first))
            return;
        if (!first.Proposal.ProposedBy.Equals(person, StringComparison.OrdinalIgnoreCase))
            throw Refuse(first.Protocol.Study, first.Proposal.ProposedBy);
    }

    /// <param name="account">An account of this machine, the console, or a hospital.</param>
    /// <param name="model">Names the model.</param>
    public void Record(string account, string model)
    {
        var id = RandomNumberGenerator.GetHexString(8, lowercase: true);
        downloads.Append(new ActivityEntry(id, time.GetUtcNow(), account, Name: "", From: "", $"Download {model}") { IsDone = true });
    }

    /// <exception cref="LamellaException">A hospital that trained the model has not approved one of its recipients.</exception>
    public static void RequireRecipients(FederationState state, StudyProtocol protocol)
    {
        var commands = RecipientRules.ListMissing(state, protocol).Select(missing =>
            $"\n  at {missing.Trainer}: ./lamella site approve-recipient FOLDER {missing.Study.Protocol.Study} {missing.Recipient} "
                + "--by NAME");
        if (string.Concat(commands) is [_, ..] needed)
        {
            throw new LamellaException(ErrorCodes.RequestRefused,
                "The model can reveal its training patients, and would go to hospitals that need no agreement.",
                $"Propose it again when these data stewards have approved that, on the study's page of their console or with:{needed}");
        }
    }
}
