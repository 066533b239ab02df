namespace Lamella.Federation.Tests;

public class AucIntervalTests
{
    private const int Studies = 2000;
    private static readonly BinaryTask Task = new("y", "1");

    /// <summary>Scores are normal, so that the true AUC is known: Phi(distance / sqrt 2).</summary>
    [Theory]
    [InlineData(49, 80, 3.1920, .988)]
    [InlineData(30, 30, 2.3262, .95)]
    [InlineData(10, 10, 2.3262, .95)]
    [InlineData(5, 10, 1.1902, .80)]
    [InlineData(30, 30, 0.7416, .70)]
    [InlineData(2, 10, 1.1902, .80)]
    public void At_least_93_of_100_intervals_contain_the_true_AUC(int positives, int negatives, double distance, double truth)
    {
        var covered = 0;
        for (var study = 0; study < Studies; study++)
        {
            var draw = new RandomStream((ulong)study, "", "test", 0);
            var interval = AucInterval.Of(Task, Draw(ref draw, positives, negatives, distance, 1)[0].Scored)!.Value;
            covered += interval.Low <= truth && truth <= interval.High ? 1 : 0;
        }

        Assert.True(covered >= .93 * Studies, $"{covered} of {Studies}");
    }

    /// <summary>Five models, each tested on all patients, or on one fold of them.</summary>
    [Theory]
    [InlineData(30, 30, false)]
    [InlineData(30, 30, true)]
    [InlineData(15, 50, true)]
    public void At_least_93_of_100_intervals_contain_the_true_mean_over_seeds(int positives, int negatives, bool folds)
    {
        var covered = 0;
        for (var study = 0; study < Studies; study++)
        {
            var draw = new RandomStream((ulong)study, "", "test", 0);
            var seeds = Draw(ref draw, positives, negatives, 2.3262, 5);
            if (folds)
                seeds = [.. seeds.Select((s, fold) => Only(s, i => i % 5 == fold))];
            var interval = AucInterval.Mean(Task, seeds).Interval!.Value;
            covered += interval.Low <= .95 && .95 <= interval.High ? 1 : 0;
        }

        Assert.True(covered >= .93 * Studies, $"{covered} of {Studies}");
    }

    /// <summary>The true mean over three classes is that of 4,000 times as many patients.</summary>
    [Theory]
    [InlineData(10, 10, 10)]
    [InlineData(5, 20, 40)]
    public void At_least_93_of_100_intervals_contain_the_true_mean_over_classes(params int[] sizes)
    {
        var several = new MulticlassTask("y", ["a", "b", "c"]);
        var truth = MetricSet.For(several).Primary.Compute(DrawClasses(Studies, [.. sizes.Select(n => 4000 * n)]))!.Value;
        var covered = Enumerable.Range(0, Studies).Select(study => AucInterval.Of(several, DrawClasses(study, sizes))!.Value)
            .Count(interval => interval.Low <= truth && truth <= interval.High);
        Assert.True(covered >= .93 * Studies, $"{covered} of {Studies}");
    }

    /// <summary>
    /// R 4.2, pROC 1.18, with y and p as here: A = auc(y, p);
    /// hm = function(a) (a*(1-a) + 5*(a/(2-a) - a^2) + 7*(2*a^2/(1+a) - a^2)) / 48; k = max(1, var(roc(y, p)) / hm((48*A + .5) / 49));
    /// both roots of (A - a)^2 = qnorm(.975)^2 * k * hm(a) by uniroot
    /// </summary>
    [Fact]
    public void Noise_on_the_variance_does_not_stretch_the_interval_of_a_perfect_model_down_to_chance()
    {
        // All of this variance is noise: 0.2 on a sum of squares whose weight is 1 / 20.
        const double Noise = 0.2 / (20 * 20);
        var exact = AucInterval.Of(auc: 1, variance: 0, [(40, 40)], Interval.Z95);

        var noisy = AucInterval.Of(auc: 1, variance: Noise, [(40, 40)], Interval.Z95, varianceNoise: Noise);

        Assert.InRange(noisy.Low, exact.Low - (Interval.Z95 * Math.Sqrt(Noise)), exact.Low - 0.01);
    }

    [Fact]
    public void The_interval_is_that_of_R()
    {
        var interval = AucInterval.Of(Task, new ScoredPatients([1, 1, 1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0],
            [.91f, .83f, .77f, .62f, .55f, .31f, .72f, .61f, .48f, .44f, .33f, .29f, .18f, .07f]))!.Value;
        Assert.Equal(0.516784058804357, interval.Low, 1e-8);
        Assert.Equal(0.956919575649148, interval.High, 1e-8);
    }

    [Fact]
    public void An_AUC_of_1_over_many_patients_has_a_narrow_interval()
    {
        var interval = AucInterval.Of(Task, new ScoredPatients([.. Enumerable.Range(0, 160).Select(i => i < 40 ? 1f : 0f)],
            [.. Enumerable.Range(0, 160).Select(i => i < 40 ? 1f : 0f)]))!.Value;
        Assert.InRange(interval.Low, 0.93, 0.97);
        Assert.Equal(1, interval.High);
    }

    [Fact]
    public void Without_patients_of_both_outcomes_there_is_none() =>
        Assert.Null(AucInterval.Of(Task, new ScoredPatients([1, 1], [.3f, .4f])));

    private static SeedScores Only(SeedScores all, Func<int, bool> isTested)
    {
        int[] rows = [.. Enumerable.Range(0, all.Patients.Length).Where(isTested)];
        return new SeedScores([.. rows.Select(i => all.Patients[i])],
            new ScoredPatients([.. rows.Select(i => all.Scored.Outcome[i])], [.. rows.Select(i => all.Scored.Scores[i])]));
    }

    private static ScoredPatients DrawClasses(int study, int[] sizes)
    {
        var draw = new RandomStream((ulong)study, "", "test", 0);
        float[] outcome = [.. sizes.SelectMany((n, c) => Enumerable.Repeat((float)c, n))];
        var scores = new float[outcome.Length * sizes.Length];
        for (var i = 0; i < scores.Length; i++)
            scores[i] = (float)((outcome[i / sizes.Length] == i % sizes.Length ? 2.5 : 0) + draw.NextGaussian());
        return new ScoredPatients(outcome, scores, sizes.Length);
    }

    /// <summary>Models agree on a patient in part: half of the variance is the patient's own.</summary>
    private static SeedScores[] Draw(ref RandomStream draw, int positives, int negatives, double distance, int models)
    {
        var outcome = Enumerable.Range(0, positives + negatives).Select(i => i < positives ? 1f : 0f).ToArray();
        var scores = Enumerable.Range(0, models).Select(_ => new float[outcome.Length]).ToArray();
        for (var i = 0; i < outcome.Length; i++)
        {
            var own = draw.NextGaussian();
            foreach (var model in scores)
                model[i] = (float)((distance * outcome[i]) + (Math.Sqrt(.5) * (own + draw.NextGaussian())));
        }

        var ids = Enumerable.Range(0, outcome.Length).Select(i => $"{i}").ToImmutableArray();
        return [.. scores.Select(s => new SeedScores(ids, new ScoredPatients(outcome, s)))];
    }
}
