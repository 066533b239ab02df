namespace Lamella.Evidence.Tests;

public class ComparisonsTests
{
    private static readonly BinaryTask Task = new("y", "yes");

    [Fact]
    public void Each_strategy_is_compared_with_ensemble_and_pooled_on_all_patients()
    {
        var protocol = ExampleStudies.Protocol(Task);

        var figures = ExampleReports.Compare(protocol, ExampleStudies.Predictions(protocol));

        Assert.Equal(
            [("fedavg", ArmKind.Ensemble), ("fedavg", ArmKind.Pooled), ("fedprox", ArmKind.Ensemble), ("fedprox", ArmKind.Pooled)],
            figures.Differences.Select(one => (one.Strategy, one.Rival.Kind)));
        var fedprox = ArmId.Federated("fedprox");
        var difference = figures.Differences[2];
        double Of(ArmId arm, PatientScope scope) => figures.Find(arm, scope)!.Value!.Value;
        Assert.Equal(Of(fedprox, PatientScope.Overall) - Of(difference.Rival, PatientScope.Overall), difference.Value!.Value, 12);
        Assert.Equal(protocol.MainSites.Average(site => Of(fedprox, PatientScope.At(site))), Of(fedprox, PatientScope.MeanOfHospitals), 12);
        Assert.InRange(difference.Value.Value, difference.Low!.Value, difference.High!.Value);
        Assert.Equal(protocol.Seeds, difference.PerSeed.Select(seed => seed.Seed));
        Assert.Equal(180, difference.Patients);
    }

    [Fact]
    public void A_summary_agrees_with_the_runs()
    {
        var protocol = ExampleStudies.Protocol(Task, seeds: 2);
        var predictions = ExampleStudies.Predictions(protocol, testPerSite: 30);
        var runs = ExampleStudies.Results(protocol, predictions).Runs;
        var figures = ExampleReports.Compare(protocol, predictions).Arms.Where(arm => arm.Scope != PatientScope.MeanOfHospitals);

        // The runs have an own model only at home.
        foreach (var figure in figures.Where(arm => arm.Arm.Site is null || arm.Arm.Site == arm.Scope.Site))
        {
            var values = runs.Where(run => run.ArmId == figure.Arm)
                .Select(run => run.FindMetric(RowNames.Of(figure.Scope), "auc")!.Value!.Value);
            Assert.Equal(values.Average(), figure.Value!.Value, 12);
        }
    }

    [Fact]
    public void A_small_cell_is_withheld_and_says_so()
    {
        var protocol = ExampleStudies.Protocol(Task, minimumCell: 1000, seeds: 1);
        var comparisons = ExampleReports.Compare(protocol, ExampleStudies.Predictions(protocol, testPerSite: 10));
        Assert.All(comparisons.Arms, s => Assert.True(s.Value is null && s.Withheld is not null));
        Assert.All(comparisons.Differences, c => Assert.Null(c.Value));
    }

    /// <summary>Otherwise its value would be the mean times the number of hospitals, minus the values that are shown.</summary>
    [Fact]
    public void A_hospital_that_withholds_its_result_is_in_no_mean()
    {
        var protocol = ExampleStudies.Protocol(Task, minimumCell: 5, seeds: 2);
        var port = new SiteId("port");
        var predictions = ExampleStudies.Predictions(protocol).Select(t => t with
        {
            Rows = [.. t.Rows.Where(r => r.Site != port || r.Outcome == 0), .. t.Rows.Where(r => r.Site == port && r.Outcome == 1).Take(2)],
        }).ToImmutableArray();
        var runs = ExampleStudies.Results(protocol, predictions).Runs;
        Assert.All(runs.Where(run => run.ArmId.Site is null), run =>
        {
            var values = run.Metrics.Where(m => m.Name == MetricNames.Auc).ToDictionary(m => m.Scope);
            Assert.Null(values["site:port"].Value);
            Assert.Equal((values["site:north"].Value!.Value + values["site:river"].Value!.Value) / 2,
                values[ScopeNames.MeanOfSites].Value!.Value, 1e-12);
            Assert.Equal(2, values[ScopeNames.MeanOfSites].Sites);
        });

        var comparisons = ExampleReports.Compare(protocol, predictions);
        var means = comparisons.Arms.Where(s => s.Scope == PatientScope.MeanOfHospitals);
        Assert.All(means, s => Assert.Equal((2, 120), (s.Hospitals, s.Patients)));
    }

    [Fact]
    public void Without_an_ensemble_only_the_pooled_model_is_compared()
    {
        var protocol = ExampleStudies.Protocol(Task, seeds: 1);
        var comparisons = ExampleReports.Compare(protocol,
            [.. ExampleStudies.Predictions(protocol).Where(p => p.Arm is "federated" or "pooled")]);
        Assert.All(comparisons.Differences, c => Assert.Equal(ArmKind.Pooled, c.Rival.Kind));
    }

    [Fact]
    public void The_same_predictions_give_the_same_intervals_whatever_their_order()
    {
        var protocol = ExampleStudies.Protocol(Task, seeds: 2);
        var tables = ExampleStudies.Predictions(protocol, testPerSite: 20);
        var again = tables.Select(t => t with { Rows = [.. t.Rows.Reverse()] }).ToImmutableArray();
        Assert.Equal(ExampleReports.Compare(protocol, tables).Arms, ExampleReports.Compare(protocol, again).Arms);
        var counted = RunScorer.CountedSites(protocol, tables);
        Assert.Equal(RunScorer.Evaluate(protocol, tables[0], counted), RunScorer.Evaluate(protocol, again[0], counted));
    }
}
