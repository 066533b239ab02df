namespace Lamella.Evidence;

/// <summary>Explains the terms that the report uses.</summary>
internal static class GlossarySection
{
    private const string Within = "A figure that compares only patients of the same hospital. Larger hospitals weigh more.";

    public static XElement Build(ReportView view) =>
        Section("glossary", "Terms",
            El("dl", Class("glossary"), Terms(view).SelectMany(t => new[] { El("dt", t.Term), El("dd", t.Meaning) })));

    private static IEnumerable<(string Term, string Meaning)> OfHospitals(ReportView view)
    {
        if (view.IsOneCohort)
            return [];
        if (!view.IsLocal)
            return OfFederation(view);
        if (view.Setting.IsTest)
            return [("Within hospitals", Within)];

        return
        [
            ("Pooled", "One model trained on the patients of all training hospitals, in one place."),
            ("Own model", "A model trained on one hospital's patients only. The ensemble is the average of the own models' predictions."),
            ("Within hospitals", Within),
        ];
    }

    private static IEnumerable<(string Term, string Meaning)> OfFederation(ReportView view)
    {
        yield return ("Federated", "Hospitals train one model together. Each hospital trains it on its own patients and sends changed "
            + "weights, counts and figures on the model's accuracy. Patient data stay at the hospital.");
        yield return ("Alone (local)", "A model trained on one hospital's patients only.");
        yield return ("Totals", "Sums over the patients of all hospitals. Each hospital masks its part, so that only the sum can be read. "
            + "The methods say which totals carry noise.");
        yield return ("Within hospitals", Within);
        if (view.IsSimulated)
        {
            yield return ("Ensemble", "The average of the local models' predictions. It needs no federated training, so federated training "
                + "is only worthwhile if it does better.");
            yield return ("Pooled", "One model trained on all data in one place. Only a simulation can do this.");
        }

        yield return ("Strategy", "The rule for combining the hospitals' weights.");
        yield return ("Round", "One cycle of training: hospitals receive the model, train it, and send updates, which are "
            + "combined into a new model.");
    }

    private static IEnumerable<(string Term, string Meaning)> Terms(ReportView view)
    {
        var source = view.IsOneCohort ? "source" : "hospitals";
        foreach (var term in OfHospitals(view))
            yield return term;

        yield return ("Seed", "The number that fixes all random choices, such as starting weights and the order of batches. Results that "
            + "vary between seeds are partly due to chance.");
        yield return (
            "95 % interval",
            $"An approximate range for the true value: what other patients of the same {source} might give. "
                + (view.Metric == MetricNames.Auc
                    ? "That of an AUC holds for few patients, too (Newcombe 2006). Others are "
                    : "It is ")
                + "too narrow with few patients, or near the best possible value. If the interval of a difference includes 0, the study "
                + "does not show a difference.");
        foreach (var term in OfTask(view))
            yield return term;
        var effects = view.Findings.Effects.FirstOrDefault();
        if (effects is not null && effects.Alone.Length + effects.Subgroups.Length
            + effects.Curves.Length > 0)
            yield return ($"{ReportFormat.Capital(effects.RatioName)} of a term", "The factor by which one step of a term multiplies the "
                + $"{(view.Protocol.Task is SurvivalTask ? "rate of events" : "odds of the outcome")}; 1 means no association. Adjusted: "
                + "among patients who are alike in the other terms.");
        if (view.Findings.Tissue is { Reviews.IsEmpty: false })
            yield return ("Decisive tile", "A small square of a slide that raises a high prediction most, or lowers a low one most.");
        if (view.Protocol.Reporting.MinimumCell > 1 && !view.Protocol.IsPrivate)
            yield return ("Withheld", "Hidden because the result covers so few patients that one of them might be identified.");
    }

    private static IEnumerable<(string Term, string Meaning)> OfTask(ReportView view) => view.Protocol.Task switch
    {
        SurvivalTask => [
            ("C-index", "The chance that, of two patients, the one whose event came first had the higher predicted risk. 0.5 is no better "
                + "than chance, 1 is perfect."),
            ("Censored", "Followed up to a time without the event; what happened later is not known.")],
        RegressionTask => [
            (ReportFormat.Metric(MetricNames.R2), "The share of the variation that the model explains. 1 is perfect; 0 is no better than "
                + "always predicting the mean."),
            (ReportFormat.Metric(MetricNames.Mae), "The average error of the predictions, in the unit of the outcome.")],
        MulticlassTask => [
            ("AUC", "The chance that a patient of a class gets a higher score for it than a patient of another class, averaged over "
                + "classes. 0.5 is no better than chance, 1 is perfect."),
            ("Balanced accuracy", "The share of patients classified correctly, averaged over classes."),
            ("Brier score, log loss", "How far the predicted probabilities are from the true outcomes. Lower is better.")],
        _ => [
            ("AUC", "The chance that a positive patient gets a higher score than a negative one. 0.5 is no better "
                + "than chance, 1 is perfect."),
            ("Sensitivity, specificity", "The share of positive patients whom the model calls positive, and of negative ones "
                + "whom it calls negative, at a threshold of 0.5 unless another is named."
                + (view.IsExact ? "" : " Not shown where they would tell a count of few patients.")),
            ("Calibration error, Brier score, log loss", "How far the predicted probabilities are from the true "
                + "outcomes. Lower is better.")],
    };
}
