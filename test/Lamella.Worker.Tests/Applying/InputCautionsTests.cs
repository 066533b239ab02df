namespace Lamella.Worker.Tests;

public sealed class InputCautionsTests
{
    [Theory]
    [InlineData(95, 0)]
    [InlineData(60 * 365, 1)]
    [InlineData(double.NaN, 1)]
    public void An_age_in_days_or_none_at_all_is_named(double age, int cautions)
    {
        var inputs = new InputCautions(SampleStudy.Of("ages", [new SiteId("north")], variables: 2), new Standardiser([0, 60], [1, 10]),
            new SiteMap { Tables = [] },
            [new CohortPatient("P1", [0, age], 1), .. Enumerable.Range(2, 10).Select(i => new CohortPatient($"P{i}", [1, 50 + i], 0))]);
        var found = inputs.ListForAll(hasOwnMap: true).ToList();

        Assert.Equal(cautions, found.Count);
        Assert.Equal([cautions, .. new int[10]], inputs.ListForEach().Select(warnings => warnings.Length));
        Assert.All(found, caution => Assert.Contains("'x1'", caution));
    }
}
