namespace Lamella.Federation.Tests;

/// <summary>Variances against R: pROC 1.18 (DeLong) and survival 3.5 (concordance).</summary>
public class InfluenceTests
{
    private static readonly float[] Outcome = [1, 1, 1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0];
    private static readonly float[] First = [.91f, .83f, .77f, .62f, .55f, .31f, .72f, .61f, .48f, .44f, .33f, .29f, .18f, .07f];
    private static readonly float[] Second = [.85f, .52f, .81f, .47f, .60f, .35f, .66f, .71f, .52f, .40f, .41f, .12f, .25f, .30f];

    [Fact]
    public void The_squares_of_an_AUC_are_DeLongs_variance()
    {
        var metric = MetricSet.For(new BinaryTask("y", "1")).Primary;
        var (first, second) = (metric.Prepare(new ScoredPatients(Outcome, First)), metric.Prepare(new ScoredPatients(Outcome, Second)));
        var strata = Array.ConvertAll(Outcome, o => (int)o);
        Assert.Equal(0.014037698412698, Variance(first), 1e-8);
        Assert.Equal(0.019760664682540, Variance(second), 1e-8);
        Assert.Equal(0.014037698412698 + 0.019760664682540 - (2 * 0.013938492063492),
            Variance(counts => first(counts) - second(counts)), 1e-8);

        double Variance(Statistic statistic) => Perturb(statistic, Outcome.Length, strata)!.Sum(u => u * u);
    }

    [Fact]
    public void The_influence_on_a_C_index_is_that_of_survival()
    {
        float[] time = [5, 8, 3, 9, 12, 7, 4, 15, 11, 6], events = [1, 0, 1, 1, 0, 1, 1, 0, 1, 1];
        float[] risk = [.9f, .2f, 1.4f, .3f, -.5f, .8f, .7f, -.9f, .1f, .6f];
        double[] expected = [-0.008125, 0.009375, 0.016875, 0.015, 0.013125, -0.033125, -0.033125, 0.013125, 0.015, -0.008125];
        var statistic = MetricSet.For(new SurvivalTask("t", "e")).Primary.Prepare(new ScoredPatients(events, risk, 1, time));
        Assert.All(Perturb(statistic, time.Length, strata: null)!.Zip(expected), pair => Assert.Equal(pair.Second, pair.First, 1e-8));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Derivatives_give_what_small_changes_of_weight_give_with_ties_and_groups(int kind)
    {
        TaskSpec task = new TaskSpec[]
        {
            new BinaryTask("y", "1"), new MulticlassTask("y", ["a", "b", "c"]), new SurvivalTask("t", "e"), new RegressionTask("y"),
        }[kind];
        var (random, metric) = (new RandomStream(3, "", "influence", 0), MetricSet.For(task).Primary);
        float[] Draw(int count, int values) => [.. Enumerable.Range(0, count).Select(_ => (float)random.NextInt(values))];
        var (outcome, time) = (Draw(90, Math.Max(2, task.Outputs)), Draw(90, 12));
        foreach (int[] groups in new[] { [], Enumerable.Range(0, 90).Select(i => i == 0 ? 2 : i % 2).ToArray() })
        {
            var scored = new ScoredPatients(outcome, Draw(90 * task.Outputs, 9), task.Outputs, time) { Groups = groups };
            var strata = Bootstrap.Strata(task, scored);

            Assert.Equal(Perturb(metric.Prepare(scored), 90, strata)!, Influence.OfPrimary(task, scored, strata)!,
                (a, b) => Math.Abs(a - b) < 1e-8);
        }
    }

    [Fact]
    public void A_class_of_one_patient_has_no_variance()
    {
        var statistic = MetricSet.For(new BinaryTask("y", "1")).Primary.Prepare(new ScoredPatients([1, 0, 0], [.9f, .1f, .2f]));
        Assert.Null(Perturb(statistic, 3, [1, 0, 0]));
    }

    /// <summary>Gets each patient's influence from tiny changes of her weight.</summary>
    private static double[]? Perturb(Statistic statistic, int patients, IReadOnlyList<int>? strata)
    {
        const int Weight = 1 << 14;
        double? Weigh(int patient, int weight) =>
            statistic([.. Enumerable.Range(0, patients).Select(place => place == patient ? weight : Weight)]);

        var changes = Enumerable.Range(0, patients).Select(patient => Weigh(patient, Weight + 1) - Weigh(patient, Weight - 1));
        return Influence.Scale([.. changes.Select(change => change!.Value * Weight / 2)], strata);
    }
}
