namespace Lamella.Evidence.Tests;

public sealed class ShortcutAdviceTests
{
    [Theory]
    [InlineData(0.70, true)]
    [InlineData(0.795, false)]
    public void Predictors_are_to_be_left_out_only_if_the_model_is_worse_within_hospitals(double within, bool isAdvised)
    {
        static ArmSummary Figure(string arm, double mean, string scope = ScopeNames.Pooled) =>
            new(arm, null, scope, mean, null, mean - 0.03, mean + 0.03, 1, 900);
        var found = new StudyComparisons("study", "", MetricNames.Auc,
            [Figure(ArmNames.Federated, 0.8), Figure(ArmNames.Federated, within, ScopeNames.WithinSites)], [])
        {
            Shortcuts = [Figure(ShortcutNames.Signature, 0.9), Figure(ShortcutNames.Hospital, 0.6)],
        };

        Assert.Equal(isAdvised, ShortcutWarning.Of(ComparisonsImport.Read(found), new InputSpec())!.Contains("Repeat the study"));
    }
}
