using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

public sealed class PlantedBiasTests : FolderTests
{
    private const double Bias = 0.03;

    private static readonly StudyShape Private = new(1,
        [Trait.Binary, Trait.TableOnly, Trait.Three, Trait.FromTable, Trait.Privacy, Trait.RealSignal, Trait.OneSlide]);

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_bias_in_the_report_of_a_private_study_is_caught()
    {
        var trail = await ShapeRunner.RunAsync(Private, Folder, endsAtReport: true, TestContext.Current.CancellationToken);
        Assert.Empty(ShapeRules.Judge(trail));
        var honest = FigureError.Read(trail).First();

        var report = Path.Combine(trail.Results, "report.html");
        var biased = Regex.Replace(File.ReadAllText(report), @"(?<=reached AUC )0\.\d+", auc => $"{double.Parse(auc.Value) + Bias:0.000}");
        File.WriteAllText(report, biased);

        Assert.NotEmpty(new FigureRule().Judge(trail));
        Assert.Equal(honest.Error + Bias, FigureError.Read(trail).First().Error, 1e-9);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(Bias)]
    [InlineData(-Bias)]
    public void The_mean_error_shows_a_bias_that_the_noise_of_each_study_hides(double bias)
    {
        var random = new RandomStream(1, "errors", Purposes.Synthetic, 0);
        var errors = Enumerable.Range(0, 80).Select(_ => new FigureError(Private, "accuracy", bias + (0.02 * random.NextGaussian())));

        Assert.Equal(bias != 0, MeanError.List(errors).Exists(mean => mean.IsBiased));
    }
}
