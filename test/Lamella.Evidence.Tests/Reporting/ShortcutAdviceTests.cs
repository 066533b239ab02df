namespace Lamella.Evidence.Tests;

public sealed class ShortcutAdviceTests
{
    [Theory]
    [InlineData(0.70, true)]
    [InlineData(0.795, false)]
    public void Predictors_are_to_be_left_out_only_if_the_model_is_worse_within_hospitals(double within, bool isAdvised)
    {
        static ArmFigure Figure(string arm, double mean, string scope = ScopeNames.Pooled) =>
            new(RowNames.ReadArm(arm, null), RowNames.ReadScope(scope)) { Value = mean, Low = mean - 0.03, High = mean + 0.03 };
        var found = new ModelFigures("study", "", MetricNames.Auc)
        {
            Arms = [Figure(ArmNames.Federated, 0.8), Figure(ArmNames.Federated, within, ScopeNames.WithinSites)],
            Shortcuts = [Figure(ShortcutNames.Signature, 0.9), Figure(ShortcutNames.Hospital, 0.6)],
        };

        Assert.Equal(isAdvised, ShortcutWarning.Of(found, new InputSpec())!.Contains("Repeat the study"));
    }
}
