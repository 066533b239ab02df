namespace Lamella.Evidence;

/// <summary>Describes the details of the methods, for the supplement of a paper.</summary>
internal static class SupplementSection
{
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
        El("p", string.Join(' ', view.Model.Texts.DescribeTraining(view))),
        El("p", string.Join(' ', view.Model.Texts.DescribeBaselines(view.Basis.GetBaselines(view.Protocol)))),
        ModelsSection.BuildMethods(view),
        El("h3", "Privacy"),
        El("p", string.Join(' ', view.Model.Texts.DescribePrivacy(view.Model))),
        El("h3", "Statistical analysis"),
        view.Findings.Methods.Select(paragraph => El("p", paragraph)),
        BuildFits(view));

    private static XElement? BuildFits(ReportView view)
    {
        if (view.Findings.Effects.IsEmpty || view.Protocol.Task is RegressionTask || !TallyText.DescribeEffects(view).Any())
            return null;
        return El("p", view.Model.Texts.DescribeFits());
    }
}
