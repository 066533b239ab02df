namespace Lamella.Evidence.Tests;

/// <summary>The findings give the true reason for what a study lacks.</summary>
public sealed class FindingsTests
{
    [Fact]
    public void A_hospital_that_sent_no_totals_is_not_called_small()
    {
        var three = TrainingWays.Of("perturbed-tallied", "reporting.bootstrap=10");
        var four = three with { Sites = three.Sites.Add(three.Sites[0] with { Id = new SiteId("east") }) };
        var findings = ExampleReports.Find(ExampleReports.Model(three) with { Protocol = four });

        Assert.Equal(["north", "south", "west"], findings.Figures.Find(FigureKind.MinusOwnModels)!.Sites!.Value.AsEnumerable());
        Assert.Contains("lack the patients of east", findings.Warnings.Single(w => w.Kind == WarningKind.MissingHospitals).Text);
        Assert.DoesNotContain("other hospitals", string.Concat(findings.Accuracy!.Sentences.Concat(findings.Together.Sentences)));
    }
}
