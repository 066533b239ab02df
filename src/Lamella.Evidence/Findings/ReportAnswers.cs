namespace Lamella.Evidence;

/// <summary>The part of the <see cref="ReportFindings"/> that the consoles show.</summary>
internal sealed record ReportAnswers(IReadOnlyList<ReportAnswer> Answers, IReadOnlyList<string> Warnings)
{
    /// <param name="json">The content of <c>findings.json</c>.</param>
    public static ReportAnswers Read(ReadOnlySpan<byte> json) => Of(ResultsFile.Parse<ReportFindings>(ReportFindings.FileName, json));

    public static ReportAnswers Of(ReportFindings findings)
    {
        ReportAnswer?[] answers =
        [
            findings.Update?.Answer, findings.Accuracy, findings.ShownTogether, findings.Elsewhere, findings.Slides, findings.Rival,
            findings.Tissue?.Answer, findings.SampleSize?.Answer,
        ];
        return new ReportAnswers([.. answers.OfType<ReportAnswer>()], [.. findings.Warnings.Select(warning => warning.ToString())]);
    }
}

/// <summary>One of a report's answers.</summary>
/// <param name="Verdict">Null for a figure that compares nothing.</param>
public sealed record ReportAnswer(string Question, string Headline, IReadOnlyList<string> Sentences, VerdictKind? Verdict);
