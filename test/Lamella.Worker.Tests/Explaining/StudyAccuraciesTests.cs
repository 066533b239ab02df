namespace Lamella.Worker.Tests;

/// <summary>The page of cases quotes the figure that the study's report opens with.</summary>
public sealed class StudyAccuraciesTests : FolderTests
{
    private static readonly MetricResult AllPatients = Auc(ScopeNames.Pooled, 0.8, 0.05), Mean = Auc(ScopeNames.MeanOfSites, 0.6, 0.15);
    private static readonly MetricResult Large = Auc("site:north", 0.82, 0.05), Small = Auc("site:south", 0.38, 0.3);
    private static readonly MetricResult FromTotals = Auc(ScopeNames.Pooled, 0.79, 0.06) with { Sites = 3 };

    [Fact]
    public void A_small_hospital_does_not_make_a_good_model_look_useless()
    {
        var accuracy = Find("perturbed-tallied", reported: [FromTotals, Mean], measured: [AllPatients, Mean, Large, Small])!;

        Assert.Equal(0.79, accuracy.Home);
        Assert.Equal(0.73, accuracy.Interval.Low!.Value, 6);
    }

    [Fact]
    public void Hospitals_that_are_too_small_for_figures_of_their_own_have_the_figure_over_all_patients() =>
        Assert.Equal(0.79, Find("perturbed-tallied", reported: [FromTotals], measured: [AllPatients])!.Home);

    [Fact]
    public void A_study_without_totals_has_the_mean_over_hospitals_unless_its_report_opens_with_all_patients()
    {
        var signed = Find("perturbed-two", reported: [Mean with { Low = null, High = null }], measured: [Large, Small])!;

        Assert.Equal(0.6, signed.Home);
        Assert.Equal(0.6 - (Math.Sqrt(0.0925) / 2), signed.Interval.Low!.Value, 6);
        Assert.Equal(0.8, Find("perturbed-two", reported: [AllPatients, Mean], measured: [Large, Small])!.Home);
        Assert.Null(Find("perturbed-two", reported: [], measured: [AllPatients]));
    }

    private static MetricResult Auc(string scope, double value, double half) =>
        new(scope, MetricNames.Auc, value, value - half, value + half, 100);

    private StudyAccuracy? Find(string way, MetricResult[] reported, MetricResult[] measured)
    {
        var protocol = TrainingWays.Of(way);
        var run = new RunResult { Arm = ArmNames.Federated, Seed = 42, Rounds = 3, Seconds = 1, Metrics = [.. measured] };
        var summaries = reported.Select(m => new ArmFigure(ArmId.Federated(protocol.Strategies[0].Name), RowNames.ReadScope(m.Scope))
        {
            Value = m.Value,
            Low = m.Low,
            High = m.High,
            Patients = m.N,
            Hospitals = m.Sites,
        });
        ResultsFile.Write(PathOf("results.json"), new StudyResults("ways", "", [run]));
        var comparisons = new ModelFigures("ways", "", MetricNames.Auc) { Arms = [.. summaries] };
        JsonFile.Replace(PathOf(ComparisonsImport.FileName), comparisons, ResultsFile.Options);
        return StudyAccuracies.Read(protocol, PathOf("results.json"), 42).Find(ArmNames.Federated);
    }
}
