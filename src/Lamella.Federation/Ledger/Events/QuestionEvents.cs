namespace Lamella.Federation;

/// <summary>A question is put to the sites that it names. Its keys are those of a proposal, so that other sites can skip it.</summary>
/// <param name="Study">Hash of the question.</param>
/// <param name="Protocol">The <see cref="StudyQuestion"/>, its canonical text.</param>
internal sealed record QuestionAsked(string Study, string Protocol, string Purpose, string AskedBy) : LedgerEvent;

/// <summary>A person at a hospital answers a question, or declines it.</summary>
/// <param name="Study">Hash of the question.</param>
/// <param name="Reason">Why the hospital declines; empty if it answers.</param>
/// <param name="Counts">Its counts with noise; null if it declines.</param>
internal sealed record QuestionAnswered(
    SiteId Site, long Number, Head Seen, string Study, string AnsweredBy, string Reason, QuestionCounts? Counts = null)
    : SiteStatement(Site, Number, Seen);
