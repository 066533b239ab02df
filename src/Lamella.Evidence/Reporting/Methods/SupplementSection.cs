namespace Lamella.Evidence;

/// <summary>Describes the details of the methods, for the supplement of a paper.</summary>
internal static class SupplementSection
{
    private const string Unprotected = "This report shows every count, however small. It is for the members of the project only.";

    private const string Imitated = "One computer had all data, so the protections below were only imitated, to show what they cost.";

    public static XElement Build(ReportView view) => Section(
        "supplement",
        "Supplementary methods",
        El("p", Class("small"), "The file protocol.yaml has every setting. "
            + $"Seeds: {string.Join(", ", view.Protocol.Seeds)}."),
        El("h3", "Predictors"),
        PredictorText.List(view.Protocol),
        El("p", string.Join(' ', PredictorText.Preparation(view))),
        El("h3", "Models and training"),
        El("p", ModelText.Describe(view.Protocol)),
        El("p", string.Join(' ', TrainingText.Describe(view))),
        El("p", string.Join(' ', new BaselineTrainingText(view).Describe())),
        ModelsSection.BuildMethods(view),
        BuildPrivacy(view),
        El("h3", "Statistical analysis"),
        view.Findings.Methods.Select(paragraph => El("p", paragraph)),
        view.Protocol.Task is not RegressionTask && EffectsText.Describe(view).Any() ? El("p", EffectsText.DescribeFits(view)) : null);

    private static IEnumerable<XElement> BuildPrivacy(ReportView view)
    {
        yield return El("h3", "Privacy");
        if (view.IsLocal)
        {
            yield return El("p", view.IsExact ? Unprotected : SharingNote.DescribeReport(view));
            yield break;
        }

        if (view.IsSimulated)
            yield return El("p", Imitated);
        yield return El("p", string.Join(' ', view.Protocol.Texts.DescribePrivacy(view)));
    }
}
