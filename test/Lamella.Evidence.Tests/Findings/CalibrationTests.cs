namespace Lamella.Evidence.Tests;

public sealed class CalibrationTests
{
    private const int Trials = 1000;

    private static readonly StudyProtocol Binary = ExampleStudies.Protocol(new BinaryTask("y", "yes"));

    [Theory]
    [InlineData(100, 0.5)]
    [InlineData(400, 0.5)]
    [InlineData(100, 2)]
    [InlineData(400, 2)]
    public void With_forty_events_risks_that_are_off_by_a_factor_of_two_are_named(int patients, double factor) =>
        Assert.InRange(CountWarnings(patients, risk: 40.0 / patients, factor), 0.9 * Trials, Trials);

    [Theory]
    [InlineData(40, 0.1)]
    [InlineData(100, 0.4)]
    [InlineData(200, 0.05)]
    [InlineData(60, 0.9)]
    public void True_risks_are_seldom_named(int patients, double risk) =>
        Assert.InRange(CountWarnings(patients, risk, factor: 1), 0, 0.05 * Trials);

    [Theory]
    [InlineData(1.9, 1.2, 2.6, "are too cautious", null)]
    [InlineData(0.5, 0.2, 0.8, "are too extreme", null)]
    [InlineData(-0.2, -0.6, 0.3, "may be unrelated to the outcome", null)]
    [InlineData(0.3, -0.6, 1.2, null, null)]
    [InlineData(1.9, 0.9, 2.9, null, "may be too cautious")]
    [InlineData(1.3, 1.1, 1.5, null, null)]
    public void A_slope_far_from_one_is_a_warning_if_it_is_sure_and_else_a_limit(double slope, double low, double high, string? warning,
        string? limit)
    {
        var text = Describe(PredictionCurvesWith(new MeanInterval(slope, low, high)));

        Assert.Equal(warning is null ? [] : [true], text.ListWarnings().Select(found => found.Text.Contains(warning!)));
        Assert.Equal(limit is null ? [] : [true], text.ListLimits().Select(found => found.Contains(limit!)));
    }

    [Fact]
    public void Below_all_predictions_a_decision_curve_is_that_of_treating_all()
    {
        // Nobody has a risk below 0.5: the lower range has 40 patients around 0.55.
        OutcomeRange[] ranges = [new(40, 20, 40 * 0.55) { End = 0.6 }, new(60, 50, 60 * 0.8) { Start = 0.6, End = 1 }];

        var curve = new OutcomeTable(ranges, ranges).DrawNetBenefit().TakeWhile(point => point.X < 0.5).ToList();

        Assert.Equal(50, curve.Count);
        Assert.All(curve, point => Assert.Equal(0.7 - (0.3 * point.X / (1 - point.X)), point.Y, 1e-9));
    }

    [Fact]
    public void The_slope_of_a_number_is_that_of_least_squares()
    {
        MeanGroup[] patients = [new(1, 3, 1), new(2, 4, 1), new(3, 8, 1), new(4, 9, 1)];

        var number = new NumberCalibration(patients, patients.Average(one => Math.Pow(one.Measured - one.Predicted, 2)));

        // The line is 0.5 + 2.2 x, and its squared errors add up to 1.8.
        Assert.Equal(2.2, number.FitSlope()!.Value, 1e-9);
        Assert.Equal(1.8 / 4 / 5, number.FitSlope()!.SamplingVariance, 1e-9);
        Assert.Equal(6, number.MeanMeasured.Value, 1e-9);
    }

    [Fact]
    public void The_median_survival_weighs_the_risk_groups_and_is_unknown_beyond_their_curves()
    {
        static RiskCurve Falling(int patients, double end) =>
            new("", new GroupSize(patients, Events: null), [new(0, patients, 1, 1, 1), new(100, 0, end, end, end)]);

        // The mean curve falls evenly to (30 * 0.1 + 10 * 0.7) / 40 = 0.25.
        Assert.Equal(200.0 / 3, SurvivalSummary.FindMedian([Falling(30, 0.1), Falling(10, 0.7)])!.Value, 1e-9);
        Assert.Null(SurvivalSummary.FindMedian([Falling(10, 0.1), Falling(30, 0.7)]));
    }

    private static PredictionCurves PredictionCurvesWith(MeanInterval? slope) =>
        new(CountNoise: 0) { CalibrationSlope = slope };

    private static CalibrationText Describe(PredictionCurves curves) =>
        new(Binary, curves);

    /// <param name="factor">The predicted over the true risk.</param>
    private static int CountWarnings(int patients, double risk, double factor)
    {
        var chance = new Random(1);
        return Enumerable.Range(0, Trials).Count(_ =>
        {
            var share = (double)Enumerable.Range(0, patients).Count(_ => chance.NextDouble() < risk) / patients;
            var interval = Interval.OfShare(share, patients);
            var compared = ObservedExpected.OfEvents("yes", new MeanInterval(share, interval.Low, interval.High), factor * risk);
            return Describe(PredictionCurvesWith(slope: null) with { ObservedExpected = [compared] }).ListWarnings().Any();
        });
    }
}
