namespace Lamella.Site;

/// <summary>Contains a hospital's answer to a study.</summary>
internal sealed record StudyAnswer
{
    /// <summary>Gets the study's hash.</summary>
    public required string Study { get; init; }

    public required StudyAnswerKind Kind { get; init; }

    /// <summary>Gets the name of the person who answers.</summary>
    public required string By { get; init; }

    /// <summary>Gets the reason for rejecting or revoking, or the requested change; empty for an approval.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Gets the hospital that may receive the models; null in other answers.</summary>
    public string? Recipient { get; init; }

    /// <summary>Gets the approver's role at the hospital.</summary>
    public string Role { get; init; } = "";

    /// <summary>Gets the allowed metrics.</summary>
    public ImmutableArray<string> Metrics { get; init; } = [];

    /// <summary>Gets whether the hospital's own model may go to the study's other hospitals.</summary>
    public bool SendsOwnModel { get; init; }

    /// <summary>Gets when the approval ends, milliseconds since 1970 UTC; null for no end.</summary>
    public long? Expires { get; init; }

    /// <summary>Gets the name of the approved cohort.</summary>
    public string Cohort { get; init; } = "";

    /// <summary>Gets the hash of the <see cref="StudyReview"/> that the person read.</summary>
    public string Dossier { get; init; } = "";

    /// <summary>Gets when an approval ends whose last day is given; null for no end.</summary>
    /// <exception cref="LamellaException">The day is in the past.</exception>
    internal static long? GetExpiry(DateOnly? lastDay, TimeProvider time) => lastDay is not { Year: < 9999 } day ? null
        : day < DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime)
            ? throw new LamellaException(ErrorCodes.UsageWrong, $"The date {day:yyyy-MM-dd} is in the past.",
                new NextStep("Choose a later day. To revoke an approval", "site revoke", "FOLDER STUDY --by NAME --reason WHY"))
            : new DateTimeOffset(day.AddDays(1), TimeOnly.MinValue, TimeSpan.Zero).ToUnixTimeMilliseconds();
}
