namespace Lamella.Protocols;

/// <summary>Says what a drafted protocol will do, for a researcher who does not read YAML.</summary>
internal static class DraftWords
{
    public static IEnumerable<(string What, string Words)> Describe(StudyProtocol study) =>
    [
        ("Outcome", QuestionWords.DescribeOutcome(StudyQuestion.Of(study))),
        ("Patients", QuestionWords.DescribePatients(StudyQuestion.Of(study))),
        ("Hospitals", $"Training: {Join(study.MainSites)}."
            + (study.Sites.Select(site => site.Id).Except(study.MainSites).ToList() is [_, ..] external
                ? $" External validation: {Join(external)}." : "")),
        ("Variables", Join(study.Inputs.Clinical.DefaultIfEmpty("None"))),
        ("Slides", DescribeSlides(study.Inputs.Bags)),
        ("Models", string.Join(' ', study.EachModel().Select(DescribeModel))
            + DescribePrimary(study)),
        ("Testing", study.Plan.Methods[0].TestsTrainingPatients ? DescribeTesting(study.Split) : DescribeHeldOut(study.Split)),
        ("Analyses", string.Join(' ', ListAnalyses(study))),
        ("Protection", $"{DescribeMasks(study)} {DescribePrivacy(study)}"),
    ];

    private static string DescribePrimary(StudyProtocol study)
    {
        if (study.Models is null)
            return "";
        if (study.ChoosesPrimary())
            return " The better model on slides answers the study.";
        if (study.ForModel(study.Primary!).Model.AverageWith is not null)
            return " The mean of the network and the regression on slides answers the study.";
        return $" The {study.Primary} on slides answers the study.";
    }

    private static string DescribePrivacy(StudyProtocol study)
    {
        if (study.Privacy is { } privacy)
            return $"The study has differential privacy with epsilon {privacy.Epsilon}.";
        var risk = study.Inputs.Bags is null ? "" : ", so whoever holds a patient's slide can usually read the outcome from the sums";
        if (study.ExternalPrivacy is not null)
            return $"The training has no differential privacy{risk}. {PrivacyLimits.AgreementNeeded} {TesterForecast.Describe(study)}";
        return $"The study has no differential privacy{risk}. {PrivacyLimits.AgreementNeeded}";
    }

    public static string DescribeMasks(StudyProtocol study) => study.MainSites.Length switch
    {
        1 => "Only one hospital trains, so secure aggregation cannot hide its updates from the coordinator.",
        2 => "Two hospitals train. Secure aggregation hides each one's updates from the coordinator, but not from the other hospital.",
        _ => "Secure aggregation hides each hospital's updates, so that only their sum can be read.",
    };

    private static string DescribeTesting(SplitSpec split) => split switch
    {
        CrossValidation { Folds: 1, TestSet: true } => "Each training patient without her own outcome, and the tables' test set.",
        CrossValidation { Folds: 1 } => "At the training hospitals, every patient trains, and is tested without her own outcome.",
        CrossValidation { TestSet: true } marked => $"Cross-validation in {marked.Folds} folds, and a test set that the tables mark.",
        CrossValidation all => $"Cross-validation in {all.Folds} folds: at the training hospitals, every patient trains and is tested.",
        SeededSplit drawn => $"Each hospital sets {100 * drawn.TestShare:0.#} % of its patients aside for testing.",
        _ => "The hospitals' tables mark each patient for training or testing.",
    };

    private static string DescribeHeldOut(SplitSpec split) => split switch
    {
        CrossValidation { TestShare: { } share } => $"Secret lots hold out about {100 * share:0.#} % of the patients, who test the model.",
        { ReadsMarks: true } => "The tables' test set tests the model. Training patients are not tested.",
        _ => "The external hospitals test the model. Training patients are not tested.",
    };

    private static string DescribeSlides(BagInput? bags) => bags switch
    {
        null => "None",
        { Extraction: { } extraction } => $"Encoder: {extraction.Describe()}.",
        { DeclaredContract: { } declared } => $"Encoder, as the hospitals declare it: {declared.Describe()}.",
        _ => $"{bags.Dimension} features, as the hospitals have extracted them.",
    };

    private static string DescribeModel(StudyProtocol model) =>
        (model.Plan.HasNetwork ? $"A network ({model.Model.Head}) on " : "A regression on ") + model.Inputs switch
        {
            { Bags: null } => "the variables.",
            { Clinical.IsEmpty: true } => "the slides.",
            _ => "slides and variables.",
        };

    private static IEnumerable<string> ListAnalyses(StudyProtocol study)
    {
        if (study.Plan.Methods is [PrivateTraining method])
        {
            if (!PrivateReports.HasDetails(method.Model))
            {
                var alone = method.Schedule.Clinical is null ? "" : ", and how well the variables do alone";
                yield return $"How well the model predicts{alone}.";
                yield break;
            }

            var slides = method.Schedule.Mirror is null ? "" : ", and whether the slides add";
            yield return $"How well the model predicts. For held-out patients also coarse curves, its calibration{slides}.";
            yield break;
        }

        yield return "How well each model predicts"
            + (study.Baselines.Local && study.MainSites.Length > 1 ? ", and whether training together helps." : ".");
        if (study.Analyses?.AdjustFor is [_, ..] terms)
            yield return $"{(study.Task is SurvivalTask ? "Hazard" : "Odds")} ratios, adjusted for {Join(terms)}.";
        if (study.Analyses?.Subgroups is { } groups)
            yield return $"Subgroups by {Join(groups.Select(group => group.Variable))}.";
        if (study.Analyses?.RiskGroups is { } count)
            yield return $"Survival curves of {count} risk groups.";
        if (study.Analyses?.Thresholds is { } cuts)
            yield return $"Sensitivity and specificity at predicted probabilities of {string.Join(" and ", cuts)}.";
    }

    private static string Join<T>(IEnumerable<T> names) => string.Join(", ", names);
}
