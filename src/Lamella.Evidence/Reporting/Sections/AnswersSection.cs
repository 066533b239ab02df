namespace Lamella.Evidence;

/// <summary>Gives each answer of the summary with its evidence.</summary>
internal static class AnswersSection
{
    public static XElement Build(ReportView view) => Section(
        "answers",
        "Main results",
        BuildAnswer(view.Findings.Accuracy, "overall"),
        ModelsSection.BuildPlot(view),
        BuildVerdict(view.Findings.Update?.Answer),
        BuildVerdict(view.Findings.ShownTogether),
        BuildVerdict(view.Findings.Elsewhere),
        BuildVerdict(view.Findings.Slides),
        BuildVerdict(view.Findings.Rival),
        BuildAnswer(view.Findings.Tissue?.Answer, "overall"),
        TissueSection.Build(view),
        BuildAnswer(view.Findings.SampleSize?.Answer, "overall"));

    private static XElement[] BuildVerdict(ReportAnswer? answer) => BuildAnswer(answer, $"verdict {answer?.Verdict}".ToLowerInvariant());

    private static XElement[] BuildAnswer(ReportAnswer? answer, string style)
    {
        if (answer is null)
            return [];

        var paragraphs = answer.Sentences.Prepend(answer.Headline).Select(text => El("p", text));
        return [El("h3", answer.Question), El("div", Class(style), paragraphs)];
    }
}
