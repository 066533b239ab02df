namespace Lamella.Evidence.Tests;

/// <summary>Studies of the advised size scatter around the truth as little as the advice promises.</summary>
public sealed class SampleSizeTests
{
    private const int PilotPatients = 80;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Studies_of_the_advised_size_lie_in_a_range_of_the_useful_width(bool isNumber)
    {
        var random = new RandomStream(seed: 1, "pilots", Purposes.Permutation, step: 0);
        var advised = Enumerable.Range(0, 41).Select(_ => SampleSizeAnswer.CountNeeded(Measure(PilotPatients), PilotPatients));
        var median = advised.Order().ElementAt(20);

        var figures = Enumerable.Range(0, 400).Select(_ => Measure(median).Value).Order().ToList();

        // Normal scores one deviation apart have the AUC 0.76. An error as large as the signal gives R squared 0.5.
        Assert.Equal(isNumber ? 0.5 : 0.76, figures.Average(), 0.005);
        Assert.Equal(SampleSizeAnswer.UsefulWidth, figures[^11] - figures[10], 0.015);

        Estimate Measure(int patients)
        {
            float[] signal = [.. Enumerable.Range(0, patients).Select(i => isNumber ? (float)random.NextGaussian() : i % 2)];
            var blurred = Array.ConvertAll(signal, value => value + (float)random.NextGaussian());
            return isNumber
                ? PatientMetric.Measure(new RegressionTask("size"), new ScoredPatients(blurred, signal))!
                : PatientMetric.Measure(new BinaryTask("response", "yes"), new ScoredPatients(signal, blurred))!;
        }
    }
}
