namespace Lamella.Evidence;

/// <summary>Gives each answer of the summary with its evidence.</summary>
internal static class AnswersSection
{
    public static XElement Build(ReportView view) => Section(
        "answers",
        "Main results",
        BuildAnswer(view.Findings.Accuracy, "overall"),
        view.Layout.BuildOverview(view),
        BuildVerdict(view.Findings.Update?.Answer),
        BuildVerdict(view.Findings.ShownTogether),
        view.Findings.Remarks.Select(remark => El("p", remark)),
        BuildVerdict(view.Findings.Slides),
        BuildAnswer(view.Findings.Tissue?.Answer, "overall"),
        TissueSection.Build(view),
        BuildAnswer(view.Findings.SampleSize?.Answer, "overall"));

    /// <summary>Builds the overview of a study whose answer is a mean over hospitals.</summary>
    public static IEnumerable<XElement?> BuildOverview(ReportView view)
    {
        if (ModelsSection.BuildTable(view) is { } models)
        {
            yield return models;
            yield return El("h3", $"The {ModelWords.Describe(view.Protocol)}");
        }

        var arms = view.MainArms().Select(arm => view.Figures.Find(arm, view.MainScope)!).ToList();
        if (arms.Count > 0)
            yield return El("dl", Class("tiles"), arms.Select(arm => BuildTile(view, arm)));
        yield return DifferencePlot.Build(view);
    }

    private static XElement[] BuildVerdict(ReportAnswer? answer) => BuildAnswer(answer, $"verdict {answer?.Verdict}".ToLowerInvariant());

    private static XElement[] BuildAnswer(ReportAnswer? answer, string style)
    {
        if (answer is null)
            return [];

        var paragraphs = answer.Sentences.Prepend(answer.Headline).Select(text => El("p", text));
        return [El("h3", answer.Question), El("div", Class(style), paragraphs)];
    }

    private static XElement BuildTile(ReportView view, ArmFigure arm)
    {
        var hospitals = new HospitalShare(arm.Hospitals, view.Protocol);
        var note = arm.Withheld is null ? $"{view.MetricName}, {view.Basis.DescribeFigure(arm, hospitals)}" : $"withheld: {arm.Withheld}";
        return El(
            "div",
            Class(ReportView.Kind(arm.Arm)),
            El("dt", view.ArmName(arm.Arm)),
            El("dd", El("span", Class("figure"), ReportFormat.Value(arm.Value)), El("span", Class("unit"), note)));
    }
}
