namespace Lamella.Worker.Tests;

/// <summary>The page of cases quotes the figure that the study's report opens with.</summary>
public sealed class StudyAccuraciesTests : FolderTests
{
    private static readonly MetricResult AllPatients = Auc(ScopeNames.Pooled, 0.8, 0.05), Mean = Auc(ScopeNames.MeanOfSites, 0.6, 0.15);
    private static readonly MetricResult Large = Auc("site:north", 0.82, 0.05), Small = Auc("site:south", 0.38, 0.3);

    [Fact]
    public void A_small_hospital_does_not_make_a_good_model_look_useless()
    {
        var accuracy = Find("perturbed-tallied", AllPatients, Mean, Large, Small)!;

        Assert.Equal(0.8, accuracy.Home);
        Assert.Equal(0.75, accuracy.Interval.Low!.Value, 6);
    }

    [Fact]
    public void Hospitals_that_are_too_small_for_figures_of_their_own_have_the_figure_over_all_patients() =>
        Assert.Equal(0.8, Find("perturbed-tallied", AllPatients)!.Home);

    [Fact]
    public void A_study_without_totals_has_the_mean_over_hospitals()
    {
        Assert.Equal(0.6, Find("perturbed-two", AllPatients, Mean, Large, Small)!.Home);
        Assert.Null(Find("perturbed-two", AllPatients));
    }

    private static MetricResult Auc(string scope, double value, double half) =>
        new(scope, MetricNames.Auc, value, value - half, value + half, 100);

    private StudyAccuracy? Find(string way, params MetricResult[] metrics)
    {
        var run = new RunResult { Arm = ArmNames.Federated, Seed = 42, Rounds = 3, Seconds = 1, Metrics = [.. metrics] };
        ResultsFile.Write(PathOf("results.json"), new StudyResults("ways", "", [run]));
        return new StudyAccuracies(TrainingWays.Of(way), PathOf("results.json"), 42).Find(ArmNames.Federated);
    }
}
