namespace Lamella.Evidence;

/// <summary>Shows the question, the answers, and what cannot be concluded.</summary>
internal static class SummarySection
{
    public static XElement Build(ReportView view) => El(
        "section",
        At("id", "summary"),
        Class("summary"),
        El("h2", "Summary"),
        BuildWarnings(view, WarningKind.Leak, WarningKind.Data, WarningKind.MissingHospitals),
        El("h3", "Question"),
        El("p", GetQuestion(view.Protocol)),
        ModelsSection.BuildSubject(view),
        BuildAnswer(view.Findings.Accuracy, boxStyle: "overall", headlineStyle: "lead"),
        BuildVerdict(view.Findings.Together),
        BuildWarnings(view, WarningKind.Model),
        BuildVerdict(view.Findings.Slides),
        BuildAnswer(view.Findings.Tissue?.Answer, boxStyle: "overall", headlineStyle: "lead"),
        TissueSection.Build(view),
        view.Layout.BuildOverview(view),
        view.Findings.Remarks.Select(remark => El("p", remark)),
        El("h3", "What cannot be concluded"),
        El("ul", view.Findings.Limits.Select(limit => El("li", limit))));

    public static IEnumerable<XElement> BuildWarnings(ReportView view, params WarningKind[] kinds)
    {
        foreach (var warning in view.Findings.Warnings.Where(warning => kinds.Contains(warning.Kind)))
        {
            var title = warning.Title.Length == 0 ? null : El("b", $"{warning.Title} ");
            yield return El("p", Class("notice"), title, warning.Text);
        }
    }

    /// <summary>Builds the overview of a study whose answer is a mean over hospitals.</summary>
    public static IEnumerable<XElement?> BuildOverview(ReportView view)
    {
        if (ModelsSection.BuildTable(view) is { } models)
        {
            yield return models;
            yield return El("h3", $"The {ModelWords.Describe(view.Protocol)}");
        }

        var arms = view.MainArms().Select(arm => view.Summary(arm.Arm, arm.Strategy, view.MainScope)!).ToList();
        if (arms.Count > 0)
            yield return El("dl", Class("tiles"), arms.Select(arm => BuildTile(view, arm)));
        yield return DifferencePlot.Build(view);
    }

    private static XElement[] BuildVerdict(ReportAnswer? answer) =>
        BuildAnswer(answer, boxStyle: $"verdict {answer?.Verdict}".ToLowerInvariant(), headlineStyle: "headline");

    private static XElement[] BuildAnswer(ReportAnswer? answer, string boxStyle, string headlineStyle)
    {
        if (answer is null)
            return [];

        var headline = El("p", Class(headlineStyle), answer.Headline);
        var sentences = answer.Sentences.Select(sentence => El("p", sentence));
        return [El("h3", answer.Question), El("div", Class(boxStyle), headline, sentences)];
    }

    private static string GetQuestion(StudyProtocol protocol)
    {
        if (protocol.Question.Length > 0)
            return protocol.Question;
        if (protocol.IsEvaluation)
            return "How well does a finished model work for the patients of these hospitals?";
        return $"Does a model for \u201C{protocol.Title}\u201D improve when hospitals train it together instead of alone?";
    }

    private static XElement BuildTile(ReportView view, ArmSummary arm)
    {
        var hospitals = new HospitalShare(arm.Sites, view.Protocol);
        var note = arm.Withheld is null ? $"{view.MetricName}, {view.Basis.DescribeFigure(arm, hospitals)}" : $"withheld: {arm.Withheld}";
        return El(
            "div",
            Class(ReportView.Kind(arm.Arm)),
            El("dt", view.ArmName(arm.Arm, arm.Strategy)),
            El("dd", El("span", Class("figure"), ReportFormat.Value(arm.Mean)), El("span", Class("unit"), note)));
    }
}
