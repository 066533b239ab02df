namespace Lamella.Federation.Tests;

/// <summary>
/// Remission of acute leukaemia under 6-mercaptopurine, Freireich et al. 1963, the textbook example of Gehan 1965 and Cox 1972.
/// </summary>
public class SurvivalCurveTests
{
    private static readonly float[] Treated = [6, 6, 6, 6, 7, 9, 10, 10, 11, 13, 16, 17, 19, 20, 22, 23, 25, 32, 32, 34, 35];
    private static readonly float[] TreatedEvents = [1, 1, 1, 0, 1, 0, 1, 0, 0, 1, 1, 0, 0, 0, 1, 1, 0, 0, 0, 0, 0];

    [Theory]
    [InlineData(6, 21, 0.857)]
    [InlineData(7, 17, 0.807)]
    [InlineData(10, 15, 0.753)]
    [InlineData(13, 12, 0.690)]
    [InlineData(16, 11, 0.627)]
    [InlineData(22, 7, 0.538)]
    [InlineData(23, 6, 0.448)]
    public void Kaplan_Meier_has_the_published_values(double time, int atRisk, double survival)
    {
        var step = KaplanMeier.Of(Treated, TreatedEvents).Single(s => s.Time == time);
        Assert.Equal(atRisk, step.AtRisk);
        Assert.Equal(survival, step.Survival, 3);
    }

    [Fact]
    public void Limits_are_those_of_the_log_log_scale()
    {
        var step = KaplanMeier.Of(Treated, TreatedEvents)[0];
        Assert.Equal(0.620, step.Low, 3);
        Assert.Equal(0.952, step.High, 3);
    }
}
