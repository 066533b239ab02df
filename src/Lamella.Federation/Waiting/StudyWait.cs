namespace Lamella.Federation;

/// <summary>
/// Says who a study or question waits for, since when, and what can be done. Consoles, commands and e-mails all use these words. They
/// contain nothing that a hospital has counted or written.
/// </summary>
/// <param name="Study">The hash of the study or question.</param>
/// <param name="Site">The hospital that is waited for, or whose request or refusal the researcher has to deal with.</param>
internal sealed record StudyWait(string Study, string Title, WaitKind Kind, string Site, DateTimeOffset Since)
{
    /// <summary>After so long, whoever is waited for gets one reminder.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromDays(3);

    /// <summary>Gets whether the study has stopped meanwhile.</summary>
    public bool IsBlocking { get; init; }

    /// <summary>Gets whether the study's quorum needs this hospital.</summary>
    public bool IsNeeded { get; init; }

    /// <summary>Gets when the study continues without this hospital; null if no time is set.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>Gets who can end the wait; null while a computer works.</summary>
    public ContactRole? Role => Kind switch
    {
        WaitKind.Answer or WaitKind.Approval or WaitKind.NewApproval or WaitKind.TissueSignature => ContactRole.Steward,
        WaitKind.Joining or WaitKind.Silence or WaitKind.Failure => ContactRole.Administrator,
        WaitKind.TissueReview => ContactRole.Pathologist,
        WaitKind.Change or WaitKind.Refusal => ContactRole.Researcher,
        _ => null,
    };

    /// <summary>Gets whether it waits for people at <see cref="Site"/>.</summary>
    internal bool IsForHospital => Role is not (null or ContactRole.Researcher);

    /// <summary>Gets whether the other hospitals are idle meanwhile.</summary>
    internal bool IsHoldingUp => IsBlocking || Kind == WaitKind.Work;

    /// <summary>Says who is waited for, and since when.</summary>
    public string Describe() => $"Waiting since {Format(Since)} for {DescribeAwaited()}.";

    /// <summary>Says what can be done, and what happens otherwise.</summary>
    public string Advise() => $"{DescribeRemedy()} {DescribeOutlook()}".TrimEnd();

    /// <summary>Gives that advice with the hospital's command, for readers who may have no console.</summary>
    /// <param name="program">What people type to start Lamella.</param>
    public string AdviseWithCommand(string program) =>
        FindCommand() is { } command ? $"{Advise()} In a terminal at {Site}: {program} {command}" : Advise();

    private static string Format(DateTimeOffset time) => AttemptRules.Date(time.ToUnixTimeMilliseconds());

    private string? FindCommand()
    {
        var study = Readable.Hash(Study);
        return Kind switch
        {
            WaitKind.Answer => "site questions FOLDER",
            WaitKind.Approval or WaitKind.NewApproval => $"site review FOLDER {study} --cohort COHORT --out dossier",
            WaitKind.Silence or WaitKind.Failure => "site doctor FOLDER",
            WaitKind.TissueReview => "review-tiles make RESULTS --site-folder FOLDER --out tiles",
            WaitKind.TissueSignature => $"site review-tiles send FOLDER {study} tiles",
            _ => null,
        };
    }

    private string DescribeAwaited() => Kind switch
    {
        WaitKind.Answer => $"the data steward of {Site} to answer",
        WaitKind.Joining => $"{Site} to join the federation",
        WaitKind.Approval => $"the data steward of {Site} to decide",
        WaitKind.NewApproval => $"the data steward of {Site} to approve again",
        WaitKind.Change => $"the researcher, whom {Site} has asked for a change",
        WaitKind.Refusal => $"the researcher, because {Site} does not take part",
        WaitKind.Work => $"the site of {Site} to finish a round",
        WaitKind.Silence => $"the administrator of {Site}, whose site makes no progress",
        WaitKind.Failure => $"the administrator of {Site}, where the work has failed",
        WaitKind.TissueReview => $"a pathologist of {Site} to name tiles",
        _ => $"the data steward of {Site} to sign the tissue counts",
    };

    private string DescribeRemedy() => Kind switch
    {
        WaitKind.Joining => "An operator invites and admits it.",
        WaitKind.Change => "The study's page has the request, and leads to a changed proposal.",
        WaitKind.Refusal => "Too few hospitals remain. The researcher can propose the study with other hospitals, or cancel it.",
        WaitKind.Work => "A long round needs no action. If the hospital's policy stops the study, its console says so.",
        WaitKind.Silence => "The administrator can start or resume the site, and check its health and whether its policy stops the study.",
        WaitKind.Failure => "The site's health check has the cause and its remedy.",
        _ => "The task is on the first page of the hospital's console.",
    };

    private string DescribeOutlook()
    {
        if (Deadline is { } end)
            return $"Otherwise the study continues without {Site} on {Format(end)}.";
        return IsNeeded ? $"The study cannot continue without {Site}, unless the researcher proposes it again with other hospitals." : "";
    }
}

internal enum WaitKind
{
    Answer,
    Joining,
    Approval,
    NewApproval,
    Change,
    Refusal,
    Work,
    Silence,
    Failure,
    TissueReview,
    TissueSignature,
}

internal enum ContactRole
{
    Steward,
    Pathologist,
    Administrator,
    Researcher,
}
