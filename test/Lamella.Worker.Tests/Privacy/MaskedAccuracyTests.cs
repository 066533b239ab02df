namespace Lamella.Worker.Tests;

/// <summary>What blur costs on the published splits, as means of 30 draws; and what blur hides.</summary>
public sealed class MaskedAccuracyTests
{
    private const int Draws = 30;

    [Theory]
    [InlineData(true, 0.84)]
    [InlineData(false, 0.985)]
    [Trait("Tier", "long")]
    public void Blur_keeps_the_accuracy_and_every_fit_ends_within_18_rounds(bool isTcga, double least)
    {
        using var study = isTcga ? Tcga() : Camelyon();

        var fits = Enumerable.Range(1, Draws).Select(attempt => study.Fit(attempt)).ToList();

        AssertAtLeast(least, fits.ConvertAll(fit => study.Score(fit.Weights)),
            $"{fits.Min(f => f.Rounds)} to {fits.Max(f => f.Rounds)} rounds");
        Assert.InRange(fits.Max(fit => fit.Rounds), 2, 18);
    }

    [Fact]
    public void Without_blur_60_masked_rounds_give_the_pooled_coefficients()
    {
        using var study = Tcga("secureAggregation.perturbation=off");

        var pooled = RegressionFit.Run(study.Protocol, (LbfgsSpec)study.Protocol.Strategies[0], study.Shape, study.Hospitals, 1, default);

        Assert.All(pooled.Weights.Zip(study.Fit(1, rounds: 60).Weights), pair => Assert.Equal(pair.First, pair.Second, 1e-6));
    }

    /// <summary>
    /// The attacker has the whole table, and picks the patient whose absence best explains the change of the first gradient.
    /// </summary>
    [Fact]
    [Trait("Tier", "long")]
    public void First_gradients_pick_a_withdrawn_patient_without_blur_and_not_with_it()
    {
        using SummedStudy exact = Tcga("secureAggregation.perturbation=off"), blurred = Tcga();
        var (everybody, hospitals) = (exact.FirstGradient(1), exact.Hospitals.ToList());
        var effects = hospitals.SelectMany(patients => patients.Select(p =>
            (p.PatientId, Effect: Minus(SumAtZero(patients), SumAtZero([.. patients.Where(other => other != p)]))))).ToList();
        var withdrawn = effects.Where((_, i) => i % 4 == 0).Select(e => e.PatientId).ToList();
        double Picked(Func<string, int, double[]> change) => withdrawn.Index().Average(w =>
            change(w.Item, w.Index) is var seen && effects.MinBy(e => Minus(e.Effect, seen).Sum(d => d * d)).PatientId == w.Item ? 1 : 0);

        var (plain, hidden) = (Picked((id, _) => Minus(everybody, exact.FirstGradient(2, id))),
            Picked((id, i) => Minus(blurred.FirstGradient((2 * i) + 1), blurred.FirstGradient((2 * i) + 2, id))));

        TestContext.Current.TestOutputHelper!.WriteLine(
            $"withdrawn patient picked, of {withdrawn.Count}: {plain:P1} exact, {hidden:P1} blurred");
        Assert.InRange(plain, 0.85, 1);
        Assert.InRange(hidden, 0, 0.02);

        double[] SumAtZero(IReadOnlyList<Example> patients) => Array.ConvertAll(
            new RegressionGradient(exact.Shape, exact.Protocol.Task, [], patients).At(new float[everybody.Length], 0).Gradient,
            g => g * patients.Count);

        static double[] Minus(double[] first, double[] second) => [.. first.Zip(second, (a, b) => a - b)];
    }

    private static SummedStudy Tcga(params string[] settings) =>
        new("tcga-brca", "tcga-brca", SharedData.RequireTcgaBrca(), ["task.loss=breslow", .. settings]);

    private static SummedStudy Camelyon(params string[] settings) =>
        new("camelyon16", "camelyon16", SharedData.RequireCamelyon(), settings);

    private static void AssertAtLeast(double least, List<double> scores, string remark)
    {
        var spread = Spread.Of(scores.Select(s => (double?)s));
        TestContext.Current.TestOutputHelper!.WriteLine($"mean {spread.Mean:0.0000} (SD {spread.Deviation:0.0000}), {remark}");
        Assert.InRange(spread.Mean!.Value, least, 1);
    }
}
