namespace Lamella.Architecture.Tests;

/// <summary>A small sample of what <c>bench tally</c> measures.</summary>
public sealed class TallyAccuracyTests
{
    [Theory]
    [InlineData(new[] { 300, 200, 90, 9, 3, 3, 2, 1, 1, 1 }, 0.005, 0.03)]
    [InlineData(new[] { 60, 40, 26 }, 0.02, 0.1)]
    public void Noise_and_bins_hardly_change_the_figures(int[] sizes, double auc, double roc)
    {
        var random = new Random(1);
        List<PredictionRow> rows = [.. sizes.SelectMany((size, h) => Enumerable.Range(0, size).Select(i =>
            (float)random.NextDouble() is var risk
                ? new PredictionRow($"{h}-{i}", new SiteId($"h{h}"), PredictionTable.Test, random.NextDouble() < risk ? 1 : 0, null, [risk])
                : null!))];

        var errors = TallyErrors.Measure(rows, draws: 40);

        Assert.InRange(errors.Auc, 1e-4, auc);
        Assert.InRange(errors.Roc, 1e-4, roc);
    }

    [Fact]
    public void One_cross_validation_rarely_prefers_one_of_two_equal_models_and_its_interval_has_the_truth()
    {
        var studies = Enumerable.Range(0, 100).Select(new MadeUpHospitals(4, 60, HasGain: false).RunTallied).ToList();

        Assert.InRange(studies.Count(s => s.Verdict == VerdictKind.Better), 0, 5);
        Assert.InRange(studies.Count(s => s.IsCovered), 93, 100);
        Assert.InRange(studies.Average(s => s.Error), -0.015, 0.015);
    }

    [Fact]
    public void It_finds_a_true_gain()
    {
        var studies = Enumerable.Range(0, 20).Select(new MadeUpHospitals(12, 60, HasGain: true).RunTallied);

        Assert.InRange(studies.Count(s => s.Verdict == VerdictKind.Better), 10, 20);
    }
}
