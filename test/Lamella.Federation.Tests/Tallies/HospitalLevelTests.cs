namespace Lamella.Federation.Tests;

/// <summary>For a number, knowing a hospital's mean outcome is a merit of its own model, but nothing that slides add.</summary>
public sealed class HospitalLevelTests
{
    // The outcomes have the mean 500 and the sum of squares 200,000. The slides' errors are half of each deviation: R2 is 0.75.
    private static readonly float[] Outcomes = [200, 400, 600, 800];
    private static readonly float[] WithSlides = [350, 450, 550, 650];
    private static readonly float[] Shifted = [.. WithSlides.Select(prediction => prediction + 100)];

    private static readonly StudyProtocol Protocol = TrainingWays.Of("several").ForModel("network") with
    {
        Task = new RegressionTask("days"),
    };

    private static readonly StratifiedMetrics Metrics = new(Protocol, new ScoreBins(Protocol));

    [Fact]
    public void R2_within_hospitals_ignores_the_level()
    {
        Assert.Equal(0.75, Tally(Metrics.Within, new TalliedPatients(new(Outcomes, WithSlides))), 9);
        Assert.Equal(0.75, Tally(Metrics.Within, new TalliedPatients(new(Outcomes, Shifted))), 9);
    }

    [Fact]
    public void Only_the_comparison_with_the_own_model_counts_it()
    {
        var patients = new TalliedPatients(new(Outcomes, WithSlides)) { Clinical = Shifted, Own = Shifted };

        Assert.Equal(0, Tally(Metrics.OverClinical!, patients), 9);
        Assert.Equal(4 * 100 * 100 / 200_000.0, Tally(Metrics.OverOwn, patients), 9);
    }

    [Fact]
    public void A_gain_over_a_model_that_is_worse_than_the_mean_can_exceed_1()
    {
        var totals = new TallyTotals([new("over-own", [30, 20]), new("over-own-squares", [4])]);

        Assert.Equal(1.5, Metrics.OverOwn.Read(totals, varianceFactor: 1)!.Value, 9);
    }

    private static double Tally(WithinFigure figure, TalliedPatients patients)
    {
        var sums = figure.Declare().First().Sum(patients, new TallyTotals([]));
        return sums[0] / sums[1];
    }
}
