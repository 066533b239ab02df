namespace Lamella.Site.Console;

/// <summary>A study, question or problem as the first page lists it.</summary>
/// <param name="Address">Its page.</param>
/// <param name="Standing">The words of its badge.</param>
/// <param name="Tone">The colour of its badge.</param>
internal sealed record InboxEntry(string Title, string Address, string Standing, string Tone)
{
    /// <summary>Gets when it was proposed or asked; null for a problem.</summary>
    public DateTimeOffset? Time { get; private init; }

    /// <summary>Gets what tells it from entries with the same title.</summary>
    public IReadOnlyList<string> Facts { get; private init; } = [];

    public static InboxEntry Of(SiteStudy study)
    {
        var turn = StudyTurn.Of(study);
        var protocol = study.ReadProtocol();
        var name = protocol.IsEvaluation ? "Validation" : "Study";
        if (study.Version is { } version)
            name += $", version {version.Number}";
        return new InboxEntry(study.Title, StudyRoutes.AddressOf(study.Study), turn.Words, turn.Tone)
        {
            Time = study.Proposed,
            Facts = [.. Identify(name, protocol.Inputs.Bags?.Extraction?.Encoder), $"by {study.ProposedBy}", study.Purpose],
        };
    }

    public static InboxEntry Of(SiteQuestion asked)
    {
        var question = asked.Question;
        return new InboxEntry(question.Title, QuestionRoutes.AddressOf(asked.Hash), asked.Standing, asked.Answer is null ? "warn" : "")
        {
            Time = asked.Asked,
            Facts = [.. Identify("Question", question.Encoder), $"by {asked.AskedBy}", asked.Purpose],
        };
    }

    public static InboxEntry Of(HealthFinding finding) => finding.Verdict == HealthVerdict.Fail
        ? new InboxEntry(finding.Found, "/health", "problem", "bad")
        : new InboxEntry(finding.Found, "/health", "warning", "warn");

    private static IEnumerable<string> Identify(string name, string? encoder)
    {
        yield return name;
        if (encoder is not null)
            yield return $"encoder {encoder}";
    }
}
