namespace Lamella.Federation.Tests;

public sealed class PrivacyAccountantTests
{
    [Theory]
    [InlineData(4.5, 1, 1e-6)]
    [InlineData(10, 100, 1e-3)]
    [InlineData(20, 100, 1e-3)]
    [InlineData(3, 40, 1e-5)]
    [InlineData(60, 2, 1e-5)]
    public void Epsilon_is_the_smallest_that_meets_the_definition_of_privacy(double sigma, int steps, double delta)
    {
        var epsilon = PrivacyAccountant.GetEpsilon(steps / (sigma * sigma), delta);

        // A patient moves each step's sum by 1, and so all steps together by this many standard deviations.
        var shift = Math.Sqrt(steps) / sigma;
        Assert.InRange(delta, IntegrateDelta(shift, epsilon + 1e-5), IntegrateDelta(shift, epsilon - 1e-5));
    }

    [Theory]
    [InlineData(5, 3, 0.44)]
    [InlineData(2, 15, 0.22)]
    [InlineData(1, 55, 0.16)]
    [InlineData(10, 1, 0.76)]
    public void An_epsilon_says_how_many_studies_fit_a_budget_of_ten_and_how_many_members_are_found(double epsilon, int studies,
        double found)
    {
        var cost = new PrivacySpec { Epsilon = epsilon }.GetCost();

        Assert.Equal(studies, (int)(PrivacyAccountant.GetCost(10, PrivacySpec.Delta) / cost));
        Assert.Equal(found, PrivacyAccountant.GetMembersFound(cost), 0.005);
        Assert.Equal(epsilon, PrivacyAccountant.GetEpsilon(cost, PrivacySpec.Delta), 1e-9);
    }

    /// <summary>Integrates max(0, p - e^epsilon q) by the midpoint rule, for normal densities with and without the patient.</summary>
    private static double IntegrateDelta(double shift, double epsilon)
    {
        const double Width = 1e-4;
        var delta = 0.0;
        for (var x = Width / 2; x < shift + 10; x += Width)
            delta += Width * Math.Max(0, Density(x - shift) - (Math.Exp(epsilon) * Density(x)));
        return delta;

        static double Density(double x) => Math.Exp(-x * x / 2) / Math.Sqrt(2 * Math.PI);
    }
}
