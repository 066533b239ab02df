namespace Lamella.Federation.Tests;

public sealed class SiteDifferenceTests
{
    [Fact]
    public void Two_seeds_whose_errors_cancel_do_not_make_the_patients_part_vanish()
    {
        var protocol = SampleStudy.Of("study", [new SiteId("north")]);
        ScoredPatients Scored(params float[] scores) => new([0, 0, 0, 1, 1, 1], scores, 1);
        var (good, poor) = (Scored(1, 2, 3, 4, 5, 6), Scored(1, 5, 3, 2, 4, 6));
        string[] ids = ["a", "b", "c", "d", "e", "f"];
        double Variance(params PairedScores[] seeds) =>
            SiteDifference.Of(protocol, seeds.Index().ToDictionary(s => (ulong)s.Index, s => s.Item), testShare: 0)!.PatientVariance;
        var (gain, loss) = (new PairedScores([.. ids], good, poor), new PairedScores([.. ids], poor, good));

        Assert.True(Variance(gain) > 0.01);
        Assert.Equal(Variance(gain), Variance(gain, loss), 1e-12);

        // Of the ten pairs of five seeds, four agree and six do not.
        Assert.Equal(-0.2 * Variance(gain), Variance(gain, loss, gain, loss, gain), 1e-12);
    }
}
