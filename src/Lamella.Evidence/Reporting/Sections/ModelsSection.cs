namespace Lamella.Evidence;

/// <summary>Shows the models of a study with several side by side, and whether the slides add to the clinical data.</summary>
internal static class ModelsSection
{
    /// <summary>Says which model the page is about; null in a study with one.</summary>
    public static XElement? Subject(ReportView view) => Shown(view) is not { } shown ? null
        : shown.IsPrimary ? El("p", "The answers are about the primary model, the ", El("b", shown.Description), $". {Choice(view)}")
        : El("p", Class("notice"), $"This page is about the {shown.Description}. The study is answered by its primary model, ",
            Link(view, view.Model.Comparisons.Models!.Value.Single(m => m.IsPrimary)), ".");

    /// <summary>Gets the summary's second answer: from the adjusted ratio, or else from the difference between two models.</summary>
    public static IEnumerable<XElement> Summary(ReportView view)
    {
        var (shown, effect) = (Shown(view), view.Model.Comparisons.SlideEffect);
        var (gain, share) = (shown?.OverClinical, new HospitalShare(shown?.OverClinical?.Sites, view.Protocol));
        var difference = shown is null || view.Model.DeclaredProtocol!.ClinicalBaselineOf(shown.Name) is null ? null
            : view.Protocol.Plan.HasTotals ? TalliedVerdict.DescribeSlides(view, gain)
            : SlidesVerdict.GetEvidence(gain, view.MetricName, share);
        var withheld = TalliedEffects.List(view.Model) is [{ HasSlideScore: true, Adjusted: [{ Log: null }, ..] }, ..]
            ? "The protocol\u2019s adjusted ratio of the slide score is withheld: there are too few patients or events for its terms."
            : null;
        if (effect is null && difference is null && withheld is null)
            yield break;
        yield return El("h3", "Do the slides add to the clinical data?");
        yield return effect is null
            ? El("div", Class(share.GetStyle(gain?.Verdict)), El("p", Class("headline"), SlidesVerdict.GetHeadline(gain, share)),
                new[] { withheld, difference }.OfType<string>().Select(text => El("p", text)))
            : El("div", Class(default(HospitalShare).GetStyle(effect.Verdict)),
            El("p", Class("headline"), SlidesVerdict.GetHeadline(effect)),
                El("p", SlidesVerdict.GetEvidence(effect, view.Protocol.Task), " Slides can mirror a variable that is not in this list."),
                difference is null ? null : El("p", $"The difference in {view.MetricName} is a less sensitive test. {difference}"));
    }

    /// <summary>Builds the table of all models; null in a study with one.</summary>
    public static XElement? BuildTable(ReportView view)
    {
        if (view.Model.Comparisons.Models is not { } models)
            return null;
        var columns = ModelColumn.List(models, view.Protocol);
        return Table(
            $"All federated models, on the same test patients ({view.MetricName}). Each name leads to that model\u2019s report. Choosing "
                + "the best one after seeing this table overstates its performance, unless the intervals allow for that choice.",
            columns.Select(c => char.ToUpperInvariant(c.Head[0]) + c.Head[1..]).Prepend("Model"),
            models.Select(m => (object?[])[
                new object?[] { Link(view, m), m.IsPrimary ? " (primary)" : null, El("br"), El("span", Class("small"), m.Description) },
                .. columns.Select(c => c.Of(m)).Select(figure => figure.Range is null ? (object[])[figure.Value]
                    : [figure.Value, El("br"), El("span", Class("small"), figure.Range)]),
            ]));
    }

    /// <summary>Describes the comparison of models for a paper; null in a study with one.</summary>
    public static XElement? Methods(ReportView view) => view.Model.Comparisons.Models is not { } models ? null : El("p",
        $"The study trained {ReportFormat.Count(models.Length, "model")} and tested them on the same patients: "
        + $"{string.Join("; ", models.Select(m => m.Description))}. {DescribePrimary(view)}" + Rule(view, models)
        + (models.All(m => m.OverClinical is null) ? "" : " Models with slides were compared with the federated model on clinical data "
            + "alone, by the same paired analysis as with the hospitals\u2019 own models."));

    public static string DescribePrimary(ReportView view) =>
        $"The primary model is the {view.Model.Comparisons.Models!.Value.Single(m => m.IsPrimary).Description}. {Choice(view)}";

    private static ModelResult? Shown(ReportView view) =>
        view.Model.Comparisons.Models?.Single(m => m.Name == view.Model.Comparisons.Model);

    private static string Choice(ReportView view) =>
        !view.Model.DeclaredProtocol!.ChoosesPrimary() ? "The protocol named it beforehand."
        : view.Model.DeclaredProtocol!.Primary == StudyModels.ByResult
            ? view.Model.Comparisons.Models!.Value.Any(m => m.Overall is null)
                ? "This choice is provisional: not every model has a figure over all patients."
                : $"By the protocol\u2019s rule, it is the model on slides with the best {view.MetricName}; intervals are widened for this "
                + "choice."
        : view.Model.Comparisons.Models!.Value.Any(m => m.ValidationLoss is null)
            ? "This choice is provisional: not every model has finished, so validation patients could not compare them all."
        : "It was chosen by the protocol\u2019s rule on validation patients, who were never tested.";

    private static string Rule(ReportView view, ImmutableArray<ModelResult> models) =>
        view.Model.DeclaredProtocol is { Primary: StudyModels.ByResult } study && study.ChoosesPrimary()
            ? $" A more complex model had to lead by {StudyModels.MinLead}."
        : view.Model.DeclaredProtocol!.Primary != StudyModels.ByValidation ? ""
        : $" Among the models that read slides, a more complex one had to lower the validation loss by {100 * StudyModels.MinGain:0} % ("
            + string.Join(", ", models.Select(m => $"{m.Name} {ReportFormat.Value(m.ValidationLoss)}")) + ").";

    private static XElement Link(ReportView view, ModelResult model) =>
        El("a", At("href", $"{view.Model.ModelsLink}/{model.Name}/{ReportWriter.FileName}"), model.Name);
}
