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
        Assert.DoesNotMatch("gradients|exact results|results that it signs|a little noise|figures are not masked|risk groups", text);
    }

    [Theory]
    [MemberData(nameof(Tasks))]
    public void A_report_has_its_figure_with_the_patients_that_it_was_said_to_need(string task)
    {
        var study = new MadeUpPrivateStudy(task, seed: 2);
        var needed = study.Method.Report.CountNeeded(PatientGroup.Development);
        var outcomes = study.Draw(1000).CountBy(patient => patient.Outcome).ToDictionary();
        var share = task switch { "number" => 1, "survival" => outcomes[1] / 1000.0, _ => outcomes.Values.Min() / 1000.0 };

        Assert.InRange(CountPrinted(needed), 7, 10);
        Assert.InRange(CountPrinted(needed / 3.0), 0, 3);

        int CountPrinted(double rarest) => Enumerable.Range(0, 10).Count(draw =>
        {
            var patients = study.Draw((int)(rarest / share));
            var state = new PrivateFit(study.Method).Try(patients, (ulong)draw);
            return study.Report(state, patients).Overall is not null;
        });
    }
}
