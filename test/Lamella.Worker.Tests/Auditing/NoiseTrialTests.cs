namespace Lamella.Worker.Tests;

/// <summary>The accuracy that a trial forecasts for a regression with differential privacy.</summary>
public sealed class NoiseTrialTests(ITestOutputHelper output)
{
    [Fact]
    public void Noise_costs_many_patients_with_few_columns_little()
    {
        var forecast = Run(columns: 6, patients: 600, epsilon: 5);
        Assert.InRange(forecast.WithoutNoise!.Value, 0.75, 0.85);
        Assert.All(forecast.WithNoise, auc => Assert.Equal(forecast.WithoutNoise.Value, auc, tolerance: 0.02));
        Assert.False(forecast.IsNearChance(forecast.WithNoise.Average()));
    }

    [Fact]
    public void Strong_noise_leaves_few_patients_with_many_columns_near_chance()
    {
        var forecast = Run(columns: 30, patients: 150, epsilon: 0.3);
        Assert.False(forecast.IsNearChance(forecast.WithoutNoise!.Value));
        Assert.True(forecast.IsNearChance(forecast.WithNoise.Average()));
        Assert.Equal(forecast.WithNoise.Length, forecast.WithNoise.Distinct().Count());
        Assert.Equal<double>(forecast.WithNoise, Run(columns: 30, patients: 150, epsilon: 0.3).WithNoise);
    }

    [Fact]
    public void Too_few_patients_give_no_figure() => Assert.Null(Run(columns: 6, patients: 49, epsilon: 5).WithoutNoise);

    [Fact]
    public void Patients_of_one_outcome_give_no_figure()
    {
        var made = MadeUpRegression.Create(MadeUpRegression.WithNoise(4, 5), 60);
        Assert.Null(NoiseTrial.Run(made with { Hospitals = [[.. Enumerable.Repeat(made.Hospitals[0][0], 60)]] }).WithoutNoise);
    }

    private NoiseForecast Run(int columns, int patients, double epsilon)
    {
        var forecast = NoiseTrial.Run(MadeUpRegression.Create(MadeUpRegression.WithNoise(columns, epsilon), patients));
        output.WriteLine($"{patients} x {columns}, epsilon {epsilon}: {forecast.WithoutNoise:0.000} without noise, "
            + $"{string.Join(", ", forecast.WithNoise.Select(auc => $"{auc:0.000}"))} with it");
        return forecast;
    }
}
