namespace Lamella.Coordinator.Console;

/// <summary>Proposes what a person has typed. It checks for likely mistakes first, because a proposal stays in the ledger.</summary>
internal static class ProposalForm
{
    /// <summary>Name and label of the box that confirms hospitals whom nobody has invited.</summary>
    public const string Early = "early", EarlyLabel = "Include hospitals that are not invited yet";

    /// <summary>The hidden field that names the study of which the protocol is a new version.</summary>
    public const string Replaces = "replaces";

    public const string VersionWords = "The new version replaces the present proposal, and any training begins again. Hospitals see what "
        + "has changed, keep their data and matches, and sign it.";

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
        RequireNew(protocol, federation, act.Find(Replaces));
        if (act.Find(Replaces) is null)
            RequireDifferent(protocol, federation);
        if (act[Early] == "")
            RequireKnownSites(protocol, federation);
        return protocol;
    }

    public static Task<Done> ProposeAsync(Act act, StudyProtocol protocol) => SendAsync(act, protocol, act.Find(Replaces));

    /// <summary>Proposes a version of a study that differs only in its title, question or purpose.</summary>
    /// <exception cref="LamellaException">A text is invalid, nothing differs, or the study has ended.</exception>
    public static async Task<Done> RewordAsync(Act act)
    {
        var proposal = await act.Client.GetProposalAsync(act["study"], CancellationToken.None);
        var protocol = proposal.ReadProtocol() with { Title = act["title"], Question = act["question"] };
        var faults = ProtocolReader.Read(ProtocolYaml.Write(protocol, protocol.Seeds)).Faults;
        if (faults.FirstOrDefault(fault => fault.Path is "title" or "question") is { } invalid)
            throw new LamellaException(ErrorCodes.ProtocolInvalid, invalid.Wrong, invalid.Allowed).InField(invalid.Path);
        return await SendAsync(act, protocol, proposal.Study);
    }

    private static async Task<Done> SendAsync(Act act, StudyProtocol protocol, string? replaces)
    {
        var request = new ProposalRequest(ProtocolEncoding.EncodeText(protocol), act["purpose"], act.By) { Replaces = replaces };
        var study = await act.Client.ProposeAsync(request, CancellationToken.None);
        var what = replaces is null ? "The study" : "The new version";
        var message = $"{what} “{protocol.Title}” is proposed. Each hospital now decides for itself.";
        return new Done(StudyPage.AddressOf(study.Study), message) { IsPassing = true };
    }

    private static void RequireNew(StudyProtocol protocol, FederationView federation, string? replaces)
    {
        var hash = ProtocolEncoding.Hash(protocol);
        var others = federation.Studies.Where(study => Readable.Hash(study.Study) != replaces);
        if (others.FirstOrDefault(s => (s.Study == hash && replaces is null)
            || (s.Name == protocol.Study && s.Status is not (StudyStatus.Cancelled or StudyStatus.Failed))) is { } same)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"{(same.Study == hash ? "This protocol" : $"A study called '{same.Name}'")} was proposed already.",
                $"Nothing was proposed. For a new study, change its short name ('study: {same.Name}').").InField("protocol");
    }

    /// <summary>A draft gets a free short name, so the same draft would otherwise become a second study.</summary>
    private static void RequireDifferent(StudyProtocol protocol, FederationView federation)
    {
        var others = federation.Studies.Where(study => study.Status is not (StudyStatus.Cancelled or StudyStatus.Failed));
        if (others.FirstOrDefault(study => study.Study == ProtocolEncoding.Hash(protocol with { Study = study.Name })) is { } same)
            throw new LamellaException(ErrorCodes.UsageWrong, $"The same study was proposed already, as '{same.Name}'.",
                "Nothing was proposed. To repeat it on purpose, give it another title.").InField("protocol");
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
