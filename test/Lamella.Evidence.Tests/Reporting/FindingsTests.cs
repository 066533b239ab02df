namespace Lamella.Evidence.Tests;

/// <summary>The findings give the true reason for what a study lacks.</summary>
public sealed class FindingsTests
{
    [Fact]
    public void A_hospital_that_sent_no_totals_is_not_called_small()
    {
        var three = TrainingWays.Of("perturbed-tallied", "reporting.bootstrap=10");
        var four = three with { Sites = three.Sites.Add(three.Sites[0] with { Id = new SiteId("east") }) };
        var report = ExampleTallies.AddTo(ExampleReports.Model(three)) with { Protocol = four };

        var findings = FindingsReader.Read(ModelComparer.Compare(four, [new ModelReport(report, [])])[0].Report);

        Assert.Equal(["north", "south", "west"], findings.Figures.Find(FigureKind.MinusOwnModels)!.Sites!.Value.AsEnumerable());
        Assert.Contains("lack the patients of east", findings.Warnings.Single(w => w.Kind == WarningKind.MissingHospitals).Text);
        Assert.DoesNotContain("other hospitals", string.Concat(findings.Accuracy!.Sentences.Concat(findings.Together.Sentences)));
    }

    [Fact]
    public void A_cancelled_study_is_not_called_unfinished()
    {
        var report = ExampleReports.Model(TrainingWays.Of("exact", "reporting.bootstrap=10"), testPerSite: 10);

        var findings = FindingsReader.Read(report with
        {
            Results = report.Results with { Runs = [] },
            Comparisons = report.Comparisons with { Summaries = [], Comparisons = [] },
            Endings = [new RunConclusion("lbfgs", 1, "cancelled")],
        });

        Assert.Equal(["Every run failed or was cancelled, so there is no model to test."], findings.Together.Sentences);
        Assert.All(findings.Figures, figure => Assert.NotNull(figure.Absence));
    }
}
