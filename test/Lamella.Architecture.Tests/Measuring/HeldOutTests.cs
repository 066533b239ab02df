namespace Lamella.Architecture.Tests;

/// <summary>A small sample of what <c>bench held-out</c> measures, and the rescaling of a model whose true slope is known.</summary>
public sealed class HeldOutTests
{
    [Theory]
    [InlineData("binary", 0.003)]
    [InlineData("classes", 0.003)]
    [InlineData("survival", 0.009)]
    [InlineData("number", 0.003)]
    public void Exact_totals_give_the_figure_of_the_predictions(string task, double tolerance) =>
        Assert.InRange(HeldOutBenchmark.Try(new HeldOutStudy(HeldOutStudy.Tasks[task], 200, hospitals: 2, seed: 9001))!.Value.Error, 0,
            tolerance);

    [Theory]
    [InlineData("true")]
    [InlineData("shifted")]
    [InlineData("narrow")]
    [InlineData("wide")]
    public void A_private_validation_finds_the_scores_of_any_model(string scores)
    {
        var studies = Enumerable.Range(9001, 6).Select(seed =>
            new HeldOutStudy(SmallStudy.Binary, 200, hospitals: 2, seed, epsilon: 8) { Distort = HeldOutBenchmark.Scores[scores] });

        Assert.InRange(studies.Average(study => HeldOutBenchmark.Try(study)!.Value.Error), 1e-4, 0.025);
    }

    [Theory]
    [InlineData("binary", 2.5)]
    [InlineData("binary", 0.4)]
    [InlineData("classes", 2.5)]
    [InlineData("classes", 0.4)]
    public void Rescaling_undoes_a_factor_and_keeps_the_shares_of_the_classes(string task, double factor)
    {
        var study = new HeldOutStudy(HeldOutStudy.Tasks[task], 4000, hospitals: 1, seed: 9002) { Distort = risk => (factor * risk) + 0.5 };
        var model = study.Protocol;
        var patients = study.Describe(study.Patients).Scored;

        var rescaling = new CalibrationSlope(model, new ScoreBins(model)).FitRescaling(patients)!;

        var risks = rescaling.Apply(model.Task, patients.Scores).Chunk(patients.Outputs);
        var last = Math.Max(1, patients.Outputs - 1);
        Assert.Equal(1, factor * rescaling.Factor, 0.12);
        Assert.Equal(patients.Outcome.Average(outcome => outcome == last ? 1 : 0), risks.Average(own => own[^1]), 0.001);
    }

    [Fact]
    public void Survival_keeps_its_expected_events_and_a_number_its_mean()
    {
        var random = new Random(1);
        float[] risks = [.. Enumerable.Range(0, 2000).Select(_ => (float)((3 * random.NextDouble()) - 2))];
        var deaths = Array.ConvertAll(risks, risk => (float)(-60 * Math.Log(1 - random.NextDouble()) / Math.Exp(risk)));
        var times = Array.ConvertAll(deaths, death => Math.Min(death, 80));
        var numbers = Array.ConvertAll(risks, risk => risk + (float)random.NextDouble());
        var events = Array.ConvertAll(deaths, death => death < 80 ? 1f : 0);

        var hazards = Rescale("survival", events, times);
        var predicted = Rescale("number", numbers, times: null);

        Assert.Equal(events.Sum(), hazards.Zip(times, (hazard, time) => Math.Exp(hazard) * time / 60).Sum(), 1.0);
        Assert.Equal(numbers.Average(), predicted.Average(), 0.002);
        Assert.All([hazards, predicted], scores => Assert.Equal(3, scores.Max() - scores.Min(), 0.3));

        float[] Rescale(string task, float[] outcomes, float[]? times)
        {
            var model = new HeldOutStudy(HeldOutStudy.Tasks[task], 0, hospitals: 1, seed: 1).Protocol;
            var scores = Array.ConvertAll(risks, risk => (risk / 2) + 1);
            return new CalibrationSlope(model, new ScoreBins(model))
                .FitRescaling(new(outcomes, scores, 1, times))!.Apply(model.Task, scores);
        }
    }

    [Theory]
    [InlineData(3, 100, 1, 1.02)]
    [InlineData(3, 1e-4, 2.98, 3)]
    [InlineData(9, 1e-4, 4, 4)]
    [InlineData(-1, 1e-4, 0.25, 0.25)]
    public void An_uncertain_slope_changes_little_and_the_factor_has_limits(double slope, double variance, double least, double most) =>
        Assert.InRange(Math.Round(Rescaling.Shrink(slope, variance, Rescaling.PriorSpread), 2), least, most);
}
