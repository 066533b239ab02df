namespace Lamella.Worker.Tests;

public sealed class ComparisonVarianceTests
{
    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1.25)]
    public void Only_a_cross_validation_doubles_the_variance_between_different_inputs(bool hasFolds, double factor)
    {
        var protocol = SampleStudy.Of("study", [new SiteId("north")]) with
        {
            Split = hasFolds ? new CrossValidation() : new SeededSplit(0.2),
        };
        static ScoredPatients Scored(params float[] scores) => new([0, 0, 0, 1, 1, 1], scores, 1);
        var tests = new Dictionary<ulong, PairedScores>
        {
            [1] = new(["a", "b", "c", "d", "e", "f"], Scored(1, 2, 3, 4, 5, 6), Scored(1, 5, 3, 2, 4, 6)),
        };
        var plain = SiteDifference.Of(protocol, tests, testShare: 0)!.PatientVariance;

        Assert.Equal(factor, SiteDifference.OfDifferentInputs(protocol, tests, testShare: 0.2)!.PatientVariance / plain, 1e-12);
        Assert.Equal(1.25, SiteDifference.Of(protocol, tests, testShare: 0.2)!.PatientVariance / plain, 1e-12);
    }
}
