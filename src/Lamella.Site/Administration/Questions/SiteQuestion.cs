namespace Lamella.Site;

/// <summary>Describes a question to the person who answers it.</summary>
/// <param name="Answer">The hospital's last answer; null for none.</param>
/// <param name="Against">Why the policy forbids an answer; null if it does not.</param>
internal sealed record SiteQuestion(
    string Hash, StudyQuestion Question, string Purpose, string AskedBy, QuestionAnswered? Answer, string? Against)
{
    internal string Standing => Answer is null ? "needs an answer" : Answer.Counts is null ? "declined" : "answered";

    public DateTimeOffset Asked { get; init; }

    /// <summary>Gets the noisy counts that have left for this question or an equal one; null for none, or if the data changed.</summary>
    public QuestionCounts? Stored { get; init; }

    /// <summary>Gets when such counts first left, even if the data have changed since; null if none have.</summary>
    public DateTimeOffset? StoredAt { get; init; }

    /// <summary>Gets the cohort of those counts, or else of the study that the question updates; null for none.</summary>
    public string? EarlierCohort { get; init; }

    /// <summary>Says that the stored answer is out of date; null unless it is.</summary>
    internal string? Change => Stored is null && StoredAt is { } date ? DescribeChange(date) : null;

    /// <summary>Gets the exact counts that wait for a decision; null for none.</summary>
    public CountedCohort? Counted { get; init; }

    /// <summary>Gets who has signed an answer that waits for a second person; null for nobody.</summary>
    public string? FirstSigner { get; init; }

    public static string DescribeChange(DateTimeOffset answered) =>
        $"The table or the slides have changed since this hospital's answer of {answered:d MMM yyyy}.";
}

/// <param name="Counts">The exact counts, which stay at the hospital.</param>
/// <param name="Warning">A doubt whether the slides have the encoder that is asked for; null for none.</param>
internal sealed record CountedCohort(string Cohort, QuestionCounts Counts, ImmutableArray<DataDoubt> Doubts, string? Warning = null);

/// <summary>A person's decision on a question: new counts of a cohort, a reason to decline, or else the stored answer.</summary>
internal sealed record QuestionReply(string Question, string By, string? Cohort = null, string? Reason = null)
{
    public string Describe(bool isSent) => !isSent ? "Your signature is saved. The policy requires a second person to send the same answer."
        : Reason is null ? "The answer is signed and sent." : "The question is declined.";
}
