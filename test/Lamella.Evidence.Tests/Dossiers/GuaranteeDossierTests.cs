namespace Lamella.Evidence.Tests;

/// <summary>What is said before a study whose guarantee covers all that leaves.</summary>
public sealed class GuaranteeDossierTests : IDisposable
{
    private readonly DossierExample example = new();

    public static TheoryData<string> Tasks { get; } = [.. MadeUpPrivateStudy.Tasks];

    public void Dispose() => example.Dispose();

    [Theory]
    [InlineData("binary", 4, "h0")]
    [InlineData("survival", 2, "h0")]
    [InlineData("number", 1, "h0")]
    [InlineData("classes", 4, "external")]
    public void The_shares_add_up_and_nothing_exact_is_said_to_leave(string task, int hospitals, string site)
    {
        var protocol = new MadeUpPrivateStudy(task, seed: 1, hospitals).Protocol;
        var hospital = DossierExample.AtNorth.Hospital! with { Site = new SiteId(site), History = new DossierHistory(2, [], 0, []) };
        var subject = DossierExample.AtNorth with { Protocol = protocol, Metrics = SiteMetrics.AskedBy(protocol), Hospital = hospital };

        var (document, _, text) = example.Write(subject);

        var shares = document.GetProperty("spending").EnumerateArray().ToList();
        Assert.Equal(1, shares.Sum(share => share.GetProperty("training").GetDouble()), 1e-9);
        Assert.Equal(1, shares.Sum(share => share.GetProperty("heldOut").GetDouble()), 1e-9);
        Assert.All(["How epsilon is spent", "What is not covered?", "up to 2 is spent"], words => Assert.Contains(words, text));
        Assert.DoesNotMatch("gradients|exact results|results that it signs|a little noise|figures are not masked", text);
    }

    [Theory]
    [MemberData(nameof(Tasks))]
    public void A_reports_interval_is_about_as_wide_as_the_draft_said(string task)
    {
        var study = new MadeUpPrivateStudy(task, seed: 2, epsilon: 8);
        var patients = study.Draw(300);
        var outcomes = patients.CountBy(patient => task == "number" ? 0 : patient.Outcome).OrderBy(count => count.Key);
        var forecast = PrivateReports.OfTraining(study.Method, PatientGroup.Development)
            .Forecast([.. outcomes.Select(count => (double)count.Value)]);
        var state = new PrivateFit(study.Method).Try(patients, seed: 2);

        var widths = Enumerable.Range(0, 10).Select(_ => Measure(study.Report(state, patients).Overall!));

        Assert.InRange(widths.Average() / Measure(forecast), 0.7, 1.3);

        static double Measure(Estimate figure) => figure.GetMetricInterval().High - figure.GetMetricInterval().Low;
    }
}
