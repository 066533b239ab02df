namespace Lamella.Evidence;

/// <summary>Shows the question, the answer, and what cannot be concluded.</summary>
internal static class SummarySection
{
    public static XElement Build(ReportView view)
    {
        var verdict = view.Basis.GetVerdict(view);
        return El(
            "section",
            At("id", "summary"),
            Class("summary"),
            El("h2", "Summary"),
            (view.Model.Comparisons.Warning ?? LeakWarning.Of(view.Model)) is { } leak ? El("p", Class("notice"), leak) : null,
            view.Model.Doubts.Select(doubt => El("p", Class("notice"), doubt)),
            TalliedLimits.DescribeMissing(view) is { } missing ? El("p", Class("notice"), missing) : null,
            El("h3", "Question"),
            El("p", Question(view)),
            ModelsSection.Subject(view),
            Overall(view.Overall),
            El("h3", view.Protocol.IsEvaluation ? "How well does the model work here?" : "Does training together help here?"),
            El(
                "div",
                Class(verdict.Share.GetStyle(verdict.Kind)),
                El("p", Class("headline"), verdict.Headline),
                verdict.Sentences.Take(2).Select(s => El("p", s))),
            ShortcutWarning.Of(view.Model.Comparisons, view.Protocol.Inputs) is { } warning ? El("p", Class("notice"), warning) : null,
            Overfitting(view),
            ModelsSection.Summary(view),
            view.Basis.BuildOverview(view),
            verdict.Sentences.Skip(2).Select(s => El("p", s)),
            El("h3", "What cannot be concluded"),
            El("ul", view.Basis.GetLimits(view).Select(l => El("li", l))));
    }

    public static IEnumerable<XElement?> BuildOverview(ReportView view) =>
    [
        ModelsSection.BuildTable(view),
        view.Model.Comparisons.Models is null ? null : El("h3", $"The {ModelWords.Describe(view.Protocol)}"),
        Tiles(view),
        DifferencePlot.Build(view),
    ];

    private static XElement[] Overall(OverallResult? result) => result is null ? [] :
    [
        El("h3", "How well does the model predict?"),
        El("div", Class("overall"), El("p", Class("lead"), result.Headline), result.Sentences.Select(s => El("p", s))),
    ];

    /// <summary>Warns of overfitting, unless the answer already gives it as its reason.</summary>
    private static XElement? Overfitting(ReportView view) =>
        view.Main is not null && view.OwnModels is not [{ IsUnfinished: true }, ..] && TrainingAdvice.IsOverfitted(view.Model, view.Main)
            ? El("p", Class("notice"), TrainingAdvice.ForOverfitted(view.Protocol)) : null;

    private static string Question(ReportView view) => view.Protocol.Question.Length > 0
        ? view.Protocol.Question
        : view.Protocol.IsEvaluation ? "How well does a finished model work for the patients of these hospitals?"
        : $"Does a model for \u201C{view.Protocol.Title}\u201D improve when hospitals train it together instead of alone?";

    private static XElement? Tiles(ReportView view)
    {
        var arms = view.MainArms().Select(a => view.Summary(a.Arm, a.Strategy, view.MainScope)!).ToArray();
        return arms.Length == 0 ? null : El("dl", Class("tiles"), arms.Select(a => El(
            "div",
            Class(ReportView.Kind(a.Arm)),
            El("dt", view.ArmName(a.Arm, a.Strategy)),
            El(
                "dd",
                El("span", Class("figure"), a.Withheld is null ? ReportFormat.Value(a.Mean) : "\u2013"),
                El("span", Class("unit"), a.Withheld is { } reason ? "withheld: " + reason
                    : $"{view.MetricName}, {view.Basis.DescribeFigure(a, new(a.Sites, view.Protocol))}")))));
    }
}
