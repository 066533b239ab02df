namespace Lamella.Federation.Tests;

public sealed class RiskAdjustmentTests
{
    [Fact]
    public void The_shift_is_the_mode_of_the_posterior()
    {
        // With 10 events in 20 patients at a risk of 0.2, the shift solves 10 - 20 expit(logit(0.2) + shift) = 2 shift.
        var adjustment = Fit(20, _ => 0.2f, patient => patient % 2);

        Assert.Equal(10 - (2 * adjustment.Shift), 20.0 * adjustment.Apply(0.2f), 1e-5);
        Assert.InRange(adjustment.Apply(0.2f), 0.39, 0.42);
        Assert.Equal(((0.8 * 0.8) + (0.2 * 0.2)) / 2, adjustment.Brier, 1e-6);
    }

    [Fact]
    public void Risks_that_are_right_show_no_gain_because_it_is_measured_out_of_fold()
    {
        var adjustment = Fit(20, _ => 0.5f, patient => patient % 2);

        Assert.Equal(0, adjustment.Shift, 1e-6);
        Assert.True(adjustment.AdjustedBrier > adjustment.Brier);
        Assert.EndsWith("so these patients show no gain.", adjustment.Describe());
    }

    [Fact]
    public void Patients_with_mostly_one_outcome_give_a_bounded_shift_that_changes_no_rank()
    {
        var adjustment = Fit(25, patient => (patient + 1) / 50f, patient => patient < 5 ? 0 : 1);

        var risks = Enumerable.Range(0, 1001).Select(step => adjustment.Apply(step / 1000f)).ToList();
        Assert.InRange(adjustment.Shift, 1, 4);
        Assert.Equal((0, 1), (risks[0], risks[^1]));
        Assert.All(risks.Zip(risks.Skip(1)), pair => Assert.True(pair.First < pair.Second));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void Each_outcome_needs_five_patients(int negatives) =>
        Assert.ThrowsCode(ErrorCodes.CohortEmpty, () => Fit(30, _ => 0.3f, i => i < negatives ? 0 : 1), $"the rarer one has {negatives}");

    [Fact]
    public void Only_patients_with_an_outcome_count() =>
        Assert.ThrowsCode(ErrorCodes.CohortEmpty, () => Fit(24, _ => 0.3f, i => i < 5 ? float.NaN : i % 2), "there are 19");

    private static RiskAdjustment Fit(int patients, Func<int, float> risk, Func<int, float> outcome) =>
        RiskAdjustment.Fit("model", Enumerable.Range(0, patients).Select(patient => (risk(patient), outcome(patient))));
}
