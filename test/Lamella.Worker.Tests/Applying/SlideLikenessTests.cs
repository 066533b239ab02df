namespace Lamella.Worker.Tests;

public sealed class SlideLikenessTests
{
    private const int Features = 64, Trials = 100;

    private RandomStream random = new(3, "", "likeness", 0);

    /// <param name="factors">The number of independent features, which the others repeat.</param>
    [Theory]
    [InlineData(64, 0, 60)]
    [InlineData(64, 1, 60)]
    [InlineData(4, 0.4, 60)]
    [InlineData(1, 0, 60)]
    [InlineData(8, 0.4, 10)]
    [InlineData(2, 1, 5)]
    public void Patients_like_those_of_the_study_are_rarely_marked(int factors, double noise, int patients)
    {
        var trials = Enumerable.Range(0, Trials).Select(_ => Judge(factors, noise, new double[patients])).ToList();

        Assert.InRange(trials.Average(trial => trial.Singles.Count(isUnlike => isUnlike)) / patients, 0, 0.07);
        Assert.InRange(trials.Count(trial => trial.Group is true), 0, 0.03 * Trials);
    }

    [Fact]
    public void A_shift_that_hides_in_single_patients_shows_in_their_group() =>
        Assert.True(Judge(16, 0.2, [.. Enumerable.Repeat(0.8, 100)]).Group);

    [Fact]
    public void A_stranger_is_marked_without_the_group()
    {
        var (singles, group) = Judge(64, 0.2, [1.3, .. new double[40]]);

        Assert.True(singles[0]);
        Assert.False(group);
    }

    /// <param name="shifts">How far each patient's features are from the study's, in standard deviations.</param>
    private (List<bool> Singles, bool? Group) Judge(int factors, double noise, double[] shifts)
    {
        var means = Draw(Features).ConvertAll(error => noise * error);
        var deviations = Draw(Features).ConvertAll(error => Math.Exp(noise * error / 3));
        var distances = shifts.Select(shift =>
        {
            var own = Draw(factors);
            return Enumerable.Range(0, Features).Average(f => Math.Pow((own[f % factors] + shift - means[f]) / deviations[f], 2));
        }).ToList();
        var likeness = new SlideLikeness(new DistanceReference(10_000, Features, Features, noise), distances);
        return (distances.ConvertAll(likeness.IsUnlike), likeness.IsGroupUnlike);
    }

    private List<double> Draw(int count) => [.. Enumerable.Range(0, count).Select(_ => random.NextGaussian())];
}
