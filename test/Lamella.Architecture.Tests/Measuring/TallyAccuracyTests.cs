namespace Lamella.Architecture.Tests;

/// <summary>A small sample of what <c>bench tally</c> measures.</summary>
public sealed class TallyAccuracyTests
{
    [Theory]
    [InlineData(1.0, 0.02, 0.0045)]
    [InlineData(0.0, 0.03, 0.0025)]
    public void The_C_index_has_no_bias_and_little_noise_with_few_events(double effect, double hazard, double maxNoise)
    {
        var errors = MeasureConcordance(effect, hazard);

        Assert.Equal(20, errors.Count);
        Assert.InRange(errors.Average(), -0.003, 0.003);
        Assert.InRange(Math.Sqrt(errors.Average(error => error * error)), 1e-4, maxNoise);
    }

    [Fact]
    public void The_C_index_of_a_strong_model_with_many_events_has_little_bias()
    {
        var errors = MeasureConcordance(effect: 2, hazard: 0.5);

        TestContext.Current.TestOutputHelper!.WriteLine($"mean error of the C-index over {errors.Count} draws: {errors.Average():F4}");
        Assert.Equal(20, errors.Count);
        Assert.InRange(errors.Average(), -0.01, 0.01);
    }

    [Fact]
    public void One_cross_validation_rarely_prefers_one_of_two_equal_models_and_its_interval_has_the_truth()
    {
        var studies = Enumerable.Range(0, 100).Select(new MadeUpHospitals(4, 60, HasGain: false).RunTallied).ToList();

        Assert.InRange(studies.Count(s => s.Verdict == VerdictKind.Better), 0, 5);
        Assert.InRange(studies.Count(s => s.IsCovered), 93, 100);
        Assert.InRange(studies.Average(s => s.Error), -0.015, 0.015);
    }

    [Theory]
    [InlineData(0.012, 0)]
    [InlineData(0.02, 100)]
    [InlineData(0.05, 190)]
    [Trait("Tier", "long")]
    public void A_C_index_from_very_few_events_is_withheld_or_near_the_truth(double hazard, int minShown)
    {
        var errors = MeasureConcordance(effect: 0, hazard, size: 230, draws: 200);

        Assert.InRange(errors.Count, minShown, 200);
        Assert.InRange(errors.Count(error => Math.Abs(error) > 0.1), 0, 4);
    }

    [Fact]
    public void It_finds_a_true_gain()
    {
        var studies = Enumerable.Range(0, 20).Select(new MadeUpHospitals(12, 60, HasGain: true).RunTallied);

        Assert.InRange(studies.Count(s => s.Verdict == VerdictKind.Better), 10, 20);
    }

    /// <summary>Gets the errors of the C-index, for those draws of the noise that do not withhold it.</summary>
    private static List<double> MeasureConcordance(double effect, double hazard, int size = 1000, int draws = 20)
    {
        var random = new RandomStream(1, "", Purposes.Synthetic, 0);
        var patients = Enumerable.Range(0, size).Select(i =>
        {
            var (risk, followed) = (random.NextGaussian(), 8 * random.NextDouble());
            var time = -Math.Log(1 - random.NextDouble()) / (hazard * Math.Exp(effect * risk));
            return new TrialPatient(i % 6, time < followed, Math.Min(time, followed), [risk], [(float)risk]);
        });
        var study = new TrialStudy([.. patients], times: [4, 8]);
        var exact = PairMetric.Compute([.. study.Hospitals.SelectMany(h => h.Scored.Scores.Select((score, i) =>
            new PredictionRow("", default, PredictionTable.Test, h.Scored.Outcome[i], h.Scored.Time[i], [score])))])!.Value;
        var model = study.Protocol with { Analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion } };
        return [.. TallyTrial.Repeat(draws, draw => TallyTrial.Run(model, study.Hospitals, draw).Overall?.Value - exact).OfType<double>()];
    }
}
