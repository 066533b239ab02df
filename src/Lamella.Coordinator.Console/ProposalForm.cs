namespace Lamella.Coordinator.Console;

/// <summary>Proposes what a person has typed. It checks for likely mistakes first, because a proposal stays in the ledger.</summary>
internal static class ProposalForm
{
    /// <summary>Name and label of the box that confirms hospitals whom nobody has invited.</summary>
    public const string Early = "early", EarlyLabel = "Include hospitals that are not invited yet";

    /// <exception cref="LamellaException">The protocol is invalid, its name is in use, or a hospital is unknown.</exception>
    public static async Task<Done> ProposeAsync(Act act) => await ProposeAsync(act, await ReadAsync(act));

    /// <summary>Reads and checks the form's protocol.</summary>
    /// <exception cref="LamellaException">It is invalid, its name is in use, or a hospital is unknown.</exception>
    public static async Task<StudyProtocol> ReadAsync(Act act)
    {
        var reading = ProtocolReader.Read(act.GetText("protocol"));
        var protocol = reading.Protocol ?? throw new LamellaException(ErrorCodes.ProtocolInvalid,
            $"The protocol has {Readable.Counted(reading.Faults.Length, "error")}. Nothing was proposed.",
            "Correct the lines that are marked below.").InField("protocol");
        var federation = await act.Client.GetFederationAsync(CancellationToken.None);
        RequireNew(protocol, federation);
        if (act[Early] == "")
            RequireKnownSites(protocol, federation);
        return protocol;
    }

    public static async Task<Done> ProposeAsync(Act act, StudyProtocol protocol)
    {
        var study = await act.Client.ProposeAsync(protocol, act["purpose"], act.By, CancellationToken.None);
        return new Done(StudyPage.AddressOf(study.Study), $"Study {study.Name} is proposed. Each hospital now decides for itself.");
    }

    private static void RequireNew(StudyProtocol protocol, FederationView federation)
    {
        var hash = ProtocolEncoding.Hash(protocol);
        if (federation.Studies.FirstOrDefault(s => s.Study == hash
            || (s.Name == protocol.Study && s.Status is not (StudyStatus.Cancelled or StudyStatus.Failed))) is { } same)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"{(same.Study == hash ? "This protocol" : $"A study called '{same.Name}'")} was proposed already.",
                $"Nothing was proposed. For a new study, change its short name ('study: {same.Name}').").InField("protocol");
    }

    private static void RequireKnownSites(StudyProtocol protocol, FederationView federation)
    {
        List<string> known = [.. federation.Sites.Select(site => site.Site), .. federation.Waiting, .. federation.Invited];
        if (protocol.Sites.Select(site => site.Id.Value).Except(known).ToList() is [_, ..] unknown)
            throw new LamellaException(ErrorCodes.UsageWrong,
                string.Join('\n', unknown.Select(site => $"No hospital '{site}' was invited.{Spelling.Suggest(site, known)}")),
                $"Nothing was proposed. Correct the protocol's sites, or tick '{EarlyLabel}'.").InField("protocol");
    }
}
