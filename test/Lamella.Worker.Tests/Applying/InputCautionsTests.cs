namespace Lamella.Worker.Tests;

public sealed class InputCautionsTests
{
    [Theory]
    [InlineData(95, "", false, 0)]
    [InlineData(60 * 365, "", true, 0)]
    [InlineData(60 * 365, "x1", false, 0)]
    [InlineData(double.NaN, "", false, 1)]
    public void An_age_in_days_gives_no_result_and_a_missing_one_a_warning(double age, string confirmed, bool isRefused, int warnings)
    {
        var odd = new CohortPatient("P1", [0, age], 1);
        var others = Enumerable.Range(2, 10).Select(i => new CohortPatient($"P{i}", [1, 50 + i], 0)).ToList();
        var cohort = new Cohort(default, [], [odd, .. others], []) { Drawn = [], DrawnTests = [], Summed = [] };
        var inputs = new InputCautions(SampleStudy.Of("ages", [new SiteId("north")], variables: 2), new Standardiser([0, 60], [1, 10]),
            new SiteMap { Tables = [], Confirmed = [confirmed] }, cohort);

        Assert.Equal(isRefused, inputs.FindRefusal(odd)?.Reason.Contains("'x1'") ?? false);
        Assert.Equal(isRefused, inputs.ListRemedies(hasOwnMap: false).Any(remedy => remedy.EndsWith("--confirm x1")));
        Assert.Equal(warnings, inputs.ListWarnings(odd).Count());
        Assert.All(others, patient => Assert.Null(inputs.FindRefusal(patient)));
    }
}
